package org.tallystick.internal.execution.state;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** Storage and wire encoding of a state entry: its unhashed key, for iteration, and its value. */
public final class StateRecords {
    private StateRecords() {}

    public static byte[] record(StateKey key, Bytes value) {
        return new CanonicalWriter(80 + key.key().size() + value.size())
                .text(key.space())
                .bytes16(key.key())
                .raw(value)
                .toArray();
    }

    public static StateKey keyIn(byte[] record) throws MalformedException {
        CanonicalReader in = new CanonicalReader(record);
        return new StateKey(in.text("name space", 64), in.bytes16("state key", 0xFFFF));
    }

    public static Bytes valueIn(byte[] record) throws MalformedException {
        CanonicalReader in = new CanonicalReader(record);
        in.text("name space", 64);
        in.bytes16("state key", 0xFFFF);
        return in.raw("state value", in.remaining());
    }

    /** Returns the offset of the value in a record, or -1 if the record is malformed. */
    public static int valueAt(byte[] record) {
        int name = lengthAt(record, 0);
        int key = name < 0 ? -1 : lengthAt(record, 2 + name);
        int value = 4 + name + key;
        return key < 0 || value > record.length ? -1 : value;
    }

    private static int lengthAt(byte[] record, int at) {
        return at + 2 > record.length ? -1 : ((record[at] & 0xFF) << 8) | (record[at + 1] & 0xFF);
    }
}
