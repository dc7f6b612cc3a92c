package org.tallystick.internal.node.sync;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.tallystick.codec.MalformedException;

/**
 * Guards against memory amplification: rejects protobuf messages with very many fields, each of which would become an object
 * however short it is. Only scans the fields, which is cheap.
 */
final class FieldLimit {
    /** More than the number of records in the largest state chunk, at seven or more bytes each. */
    static final int MAX_FIELDS = 1 << 17;

    private final CodedInputStream in;
    private int fields;

    private FieldLimit(byte[] payload) {
        this.in = CodedInputStream.newInstance(payload);
    }

    /** Throws if a payload of the given message type has too many fields or is malformed. */
    static void require(byte[] payload, Descriptor type) throws MalformedException {
        try {
            new FieldLimit(payload).count(type);
        } catch (IOException e) {
            throw new MalformedException("a message that cannot be read", e);
        }
    }

    private void count(Descriptor type) throws IOException, MalformedException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (++fields > MAX_FIELDS) {
                throw new MalformedException("a message of more than " + MAX_FIELDS + " fields");
            }
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null) {
                throw new MalformedException("a message with a field that " + type.getName() + " does not define");
            }
            int kind = WireFormat.getTagWireType(tag);
            if (kind == WireFormat.WIRETYPE_START_GROUP || kind == WireFormat.WIRETYPE_END_GROUP) {
                throw new MalformedException("a message with a group, which may hold any number of fields");
            }
            if (kind != field.getLiteType().getWireType()) { // protobuf would keep it as an unknown field
                throw new MalformedException("a message whose field " + field.getName() + " has the wrong type");
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                count(field.getMessageType());
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
    }
}
