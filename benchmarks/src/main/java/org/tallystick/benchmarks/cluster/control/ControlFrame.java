package org.tallystick.benchmarks.cluster.control;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;

/**
 * One message between the load generator and a node: four bytes of length, one of kind, eight of number, then the payload, all
 * big-endian.
 *
 * @param kind the message type
 * @param number the correlation id, echoed in the response
 * @param payload in {@link ControlCodec}'s form; owned by the receiver
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and passed on without copying
record ControlFrame(ControlKind kind, long number, byte[] payload) {
    /** Header size in bytes. */
    static final int HEADER = 13;

    /** The maximum payload size in bytes; a larger declared length terminates the stream. */
    static final int MAX_PAYLOAD = 8 << 20;

    /** Blocks until a frame is read; returns null at a clean end of stream. */
    static ControlFrame read(DataInputStream in) throws IOException {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        if (length < HEADER - 4 || length > MAX_PAYLOAD + HEADER - 4) {
            throw new IOException("invalid control frame length: " + Integer.toUnsignedString(length) + " bytes");
        }
        int tag = in.readUnsignedByte();
        long number = in.readLong();
        // The array grows as data arrives, so a bogus length allocates no memory.
        byte[] payload = in.readNBytes(length - HEADER + 4);
        if (payload.length < length - HEADER + 4) {
            throw new EOFException("the stream ended inside a frame");
        }
        return new ControlFrame(ControlKind.of(tag), number, payload);
    }
}
