package org.tallystick.model;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/**
 * An immutable byte string, compared by content and ordered as unsigned bytes.
 *
 * <p>{@link #copyOf(byte[])} and {@link #toArray()} make defensive copies, so a record with a component of this type stays
 * immutable.
 */
public final class Bytes implements Comparable<Bytes> {
    /** The empty byte string. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final VarHandle LITTLE_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] value;
    private final int offset;
    private final int size;

    private int hash;

    private Bytes(byte[] value) {
        this(value, 0, value.length);
    }

    private Bytes(byte[] value, int offset, int size) {
        this.value = value;
        this.offset = offset;
        this.size = size;
    }

    /** Copies the array. */
    public static Bytes copyOf(byte[] source) {
        return source.length == 0 ? EMPTY : new Bytes(source.clone());
    }

    /** Copies {@code length} bytes starting at {@code offset}. */
    public static Bytes copyOf(byte[] source, int offset, int length) {
        return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(source, offset, offset + length));
    }

    /**
     * Wraps the array without copying. The caller transfers ownership and must never modify it again. Intended for decoders and
     * stores on the hot path.
     */
    public static Bytes wrap(byte[] owned) {
        return owned.length == 0 ? EMPTY : new Bytes(owned);
    }

    /** Encodes a string as UTF-8. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses a hex string, ignoring case.
     *
     * @throws IllegalArgumentException if the string has an odd length or a non-hex character
     */
    public static Bytes fromHex(String hex) {
        try {
            return wrap(HexFormat.of().parseHex(hex));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected bytes as pairs of hexadecimal digits", e);
        }
    }

    /** The number of bytes. */
    public int size() {
        return size;
    }

    /**
     * Returns the byte at the given index.
     *
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    public byte get(int index) {
        return value[offset + Objects.checkIndex(index, size)];
    }

    /**
     * Returns a slice. It shares the backing array if it covers at least half of it, and is a copy otherwise, so that a small
     * slice never retains a large array.
     *
     * @throws IndexOutOfBoundsException when the part is not within these bytes
     */
    public Bytes slice(int from, int count) {
        Objects.checkFromIndexSize(from, count, size);
        if (count == 0) {
            return EMPTY;
        }
        return count >= value.length - count
                ? new Bytes(value, offset + from, count)
                : copyOf(value, offset + from, count);
    }

    /**
     * Returns a zero-copy view, which retains the entire backing array. For long-lived use, call {@link #compact()}.
     *
     * @throws IndexOutOfBoundsException when the part is not within these bytes
     */
    public Bytes view(int from, int count) {
        Objects.checkFromIndexSize(from, count, size);
        return count == 0 ? EMPTY : new Bytes(value, offset + from, count);
    }

    /** Returns equal bytes whose backing array contains nothing else. */
    public Bytes compact() {
        return size == value.length ? this : copyOf(value, offset, size);
    }

    /** A fresh copy. */
    public byte[] toArray() {
        return Arrays.copyOfRange(value, offset, offset + size);
    }

    /** Returns a read-only view without copying. */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(value, offset, size).slice().asReadOnlyBuffer();
    }

    /** Copies all bytes into {@code target} at {@code offset}. */
    public void copyTo(byte[] target, int offset) {
        System.arraycopy(value, this.offset, target, offset, size);
    }

    /** Updates a digest with all bytes, without copying. */
    public void updateDigest(MessageDigest digest) {
        digest.update(value, offset, size);
    }

    /**
     * Updates a digest with a range of bytes, without copying.
     *
     * @throws IndexOutOfBoundsException if the range is out of bounds
     */
    public void updateDigest(MessageDigest digest, int from, int count) {
        Objects.checkFromIndexSize(from, count, size);
        digest.update(value, offset + from, count);
    }

    /**
     * Reads a little-endian 64-bit integer at an index.
     *
     * @throws IndexOutOfBoundsException when there are fewer
     */
    public long littleEndianAt(int index) {
        Objects.checkFromIndexSize(index, Long.BYTES, size);
        return (long) LITTLE_ENDIAN.get(value, offset + index);
    }

    /**
     * Whether the 32 bytes starting at the index equal the given hash.
     *
     * @throws IndexOutOfBoundsException if fewer than 32 bytes remain
     */
    public boolean hasAt(int index, Hash hash) {
        Objects.checkFromIndexSize(index, Hash.SIZE, size);
        return hash.isAt(value, offset + index);
    }

    /**
     * Returns whether the given bytes occur at an index.
     *
     * @throws IndexOutOfBoundsException when there are fewer
     */
    public boolean hasAt(int index, Bytes other) {
        Objects.checkFromIndexSize(index, other.size, size);
        int at = offset + index;
        return Arrays.equals(value, at, at + other.size, other.value, other.offset, other.offset + other.size);
    }

    /** Reads the 32 bytes starting at the index as a hash. */
    Hash hashAt(int index) {
        Objects.checkFromIndexSize(index, Hash.SIZE, size);
        return Hash.of(value, offset + index);
    }

    /** Decodes these bytes as UTF-8. */
    public String toUtf8() {
        return new String(value, offset, size, StandardCharsets.UTF_8);
    }

    /** Lower-case hexadecimal. */
    public String toHex() {
        return HexFormat.of().formatHex(value, offset, offset + size);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(
                value, offset, offset + size, other.value, other.offset, other.offset + other.size);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that
                && Arrays.equals(value, offset, offset + size, that.value, that.offset, that.offset + that.size);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            int all = 1;
            for (int i = offset; i < offset + size; i++) {
                all = 31 * all + value[i];
            }
            hash = all; // cached, as keys are looked up for every message; the race is benign
        }
        return hash;
    }

    /** Returns hexadecimal, truncated if long; for display, not for parsing. */
    @Override
    public String toString() {
        return size <= 40 ? toHex() : HexFormat.of().formatHex(value, offset, offset + 32) + "… (" + size + " bytes)";
    }
}
