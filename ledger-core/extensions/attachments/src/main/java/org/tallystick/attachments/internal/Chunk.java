package org.tallystick.attachments.internal;

/**
 * A chunk of an attachment's plaintext.
 *
 * @param total the size of the entire plaintext
 * @param bytes {@link #SIZE} bytes, except in the last chunk
 */
@SuppressWarnings("ArrayRecordComponent") // compared nowhere
public record Chunk(int total, byte[] bytes) {

    static final int SIZE = 64 << 10;

    /** Sentinel index that requests the last chunk when its actual index is not yet known. */
    static final int LAST = -1;

    /** Returns the number of chunks needed for the given size in bytes. */
    static int countFor(int size) {
        return Math.floorDiv(size - 1, SIZE) + 1;
    }

    /** The index of the last chunk of the same attachment. */
    int lastIndex() {
        return countFor(total) - 1;
    }
}
