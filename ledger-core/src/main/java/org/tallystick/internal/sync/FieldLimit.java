package org.tallystick.internal.sync;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.tallystick.codec.MalformedException;

/**
 * Rejects a message that would take many times its own size in memory once it is read: one of very many fields, each of
 * which becomes an object however short it is. Looks at the fields only, so it costs nearly nothing.
 */
final class FieldLimit {
    /** More than the records of the largest part of a state, which have seven bytes at least each. */
    static final int MAX_FIELDS = 1 << 17;

    private final CodedInputStream in;
    private int fields;

    private FieldLimit(byte[] payload) {
        this.in = CodedInputStream.newInstance(payload);
    }

    /** Throws when a payload, which is to be read as a message of a type, has too many fields or cannot be read. */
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
                throw new MalformedException("a message with a field that " + type.getName() + " has not");
            }
            int kind = WireFormat.getTagWireType(tag);
            if (kind == WireFormat.WIRETYPE_START_GROUP || kind == WireFormat.WIRETYPE_END_GROUP) {
                throw new MalformedException("a message with a group, which may hold any number of fields");
            }
            if (kind != field.getLiteType().getWireType()) { // protobuf would keep it as an unknown field
                throw new MalformedException("a message whose field " + field.getName() + " has another type");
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
