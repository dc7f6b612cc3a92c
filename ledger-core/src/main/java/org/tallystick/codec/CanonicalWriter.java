package org.tallystick.codec;

import java.util.Arrays;
import java.util.function.Consumer;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.support.Experimental;

/**
 * Encoder for the canonical encoding: big-endian integers and fixed-width lengths, with exactly one encoding per value. The
 * buffer grows as needed. Not thread-safe.
 */
@Experimental
public final class CanonicalWriter {
    /** Minimum buffer size that is charged to the calling contract's execution limits. */
    private static final int MIN_METERED_BYTES = 2 << 10;

    private byte[] buffer;
    private int size;

    /** Creates a writer with an initial capacity of {@code expected} bytes. */
    public CanonicalWriter(int expected) {
        buffer = new byte[Math.max(16, expected)];
    }

    /** Lets a codec write to this writer. */
    public CanonicalWriter part(Consumer<CanonicalWriter> codec) {
        codec.accept(this);
        return this;
    }

    /** One byte, 0 to 255. */
    public CanonicalWriter u8(int value) {
        checkRange(value, 0xFF);
        reserve(1);
        buffer[size++] = (byte) value;
        return this;
    }

    /** Two bytes, 0 to 65,535. */
    public CanonicalWriter u16(int value) {
        checkRange(value, 0xFFFF);
        reserve(2);
        buffer[size++] = (byte) (value >>> 8);
        buffer[size++] = (byte) value;
        return this;
    }

    /** Four bytes, 0 to 2³¹ − 1. */
    public CanonicalWriter u32(int value) {
        checkRange(value, Integer.MAX_VALUE);
        return number(value, Integer.BYTES);
    }

    /** Eight bytes, 0 to 2⁶³ − 1. */
    public CanonicalWriter u64(long value) {
        checkRange(value, Long.MAX_VALUE);
        return number(value, Long.BYTES);
    }

    /** Writes a signed 64-bit integer, inverting the sign bit to preserve sort order. */
    public CanonicalWriter i64(long value) {
        return number(value ^ Long.MIN_VALUE, Long.BYTES);
    }

    /** Writes a signed 32-bit integer, inverting the sign bit to preserve sort order. */
    public CanonicalWriter i32(int value) {
        return number(value ^ Integer.MIN_VALUE, Integer.BYTES);
    }

    private CanonicalWriter number(long value, int bytes) {
        reserve(bytes);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            buffer[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes a 32-byte hash. */
    public CanonicalWriter hash(Hash value) {
        reserve(Hash.SIZE);
        value.copyTo(buffer, size);
        size += Hash.SIZE;
        return this;
    }

    /** Writes bytes without a length prefix. */
    public CanonicalWriter raw(Bytes value) {
        reserve(value.size());
        value.copyTo(buffer, size);
        size += value.size();
        return this;
    }

    /** Writes bytes with a four-byte length prefix. */
    public CanonicalWriter bytes32(Bytes value) {
        return u32(value.size()).raw(value);
    }

    /** Reserves space for a four-byte length prefix, and returns its position for {@link #end32}. */
    public int begin32() {
        u32(0);
        return size;
    }

    /** Fills in the length prefix for the bytes written since {@link #begin32}. */
    public void end32(int begin) {
        int length = size - begin;
        size = begin - 4;
        u32(length);
        size += length;
    }

    /** Writes up to 65,535 bytes with a two-byte length prefix. */
    public CanonicalWriter bytes16(Bytes value) {
        if (value.size() > 0xFFFF) {
            throw CallLimit.FIELD_TOO_LARGE.exceeded(value.size() + " does not fit; the range is 0 to 65535");
        }
        return u16(value.size()).raw(value);
    }

    /** Writes at most {@code max} bytes with a two-byte length prefix; {@code what} names them in the error message. */
    public CanonicalWriter bytes16(Bytes value, String what, int max) {
        if (value.size() > max) {
            throw CallLimit.FIELD_TOO_LARGE.exceeded(what + " has " + value.size() + " bytes, at most " + max);
        }
        return bytes16(value);
    }

    /**
     * Writes a UTF-8 string with a two-byte length prefix.
     *
     * @throws IllegalArgumentException if it contains an unpaired surrogate
     */
    public CanonicalWriter text(String value) {
        chargeCopy(value.length()); // charged even if the string turns out to be too long
        Bytes utf8 = Bytes.utf8(value);
        if (!utf8.toUtf8().equals(value)) { // the encoder has replaced a character
            throw new IllegalArgumentException("the text has an unpaired surrogate");
        }
        return bytes16(utf8);
    }

    /**
     * Writes a zero-terminated UTF-8 string, which preserves code point order.
     *
     * @throws IllegalArgumentException when it has more than {@code max} bytes, the character U+0000, or an unpaired surrogate
     */
    public CanonicalWriter string(String what, String value, int max) {
        int begin = size;
        try {
            text(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + ": " + e.getMessage(), e);
        }
        int length = size - begin - 2;
        if (length > max) {
            throw CallLimit.FIELD_TOO_LARGE.exceeded(what + " has " + length + " bytes, at most " + max);
        } else if (value.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(what + " has the character U+0000");
        }
        System.arraycopy(buffer, begin + 2, buffer, begin, length);
        size -= 2;
        return u8(0);
    }

    /** Writes the scheme tag and the key. The key length is implied by the scheme. */
    public CanonicalWriter publicKey(PublicKey key) {
        return u8(key.scheme().tag()).raw(key.encoded());
    }

    /** The number of bytes written. */
    public int size() {
        return size;
    }

    /** Returns a copy of the bytes written. */
    public byte[] toArray() {
        chargeCopy(size);
        return Arrays.copyOf(buffer, size);
    }

    /** The bytes written. */
    public Bytes toBytes() {
        chargeCopy(size);
        // a full buffer needs no copy, as the next write allocates a new one
        return size == buffer.length ? Bytes.wrap(buffer) : Bytes.copyOf(buffer, 0, size);
    }

    private static void chargeCopy(int bytes) {
        if (bytes >= MIN_METERED_BYTES) {
            ExecutionLimiter.allocateIfActive(bytes);
        }
    }

    private static void checkRange(long value, long max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(value + " does not fit; the range is 0 to " + max);
        }
    }

    private void reserve(int more) {
        int needed = Math.addExact(size, more);
        if (needed > buffer.length) {
            int capacity = (int) Math.min(Integer.MAX_VALUE - 8L, Math.max(needed, buffer.length * 2L));
            if (capacity >= MIN_METERED_BYTES) {
                ExecutionLimiter.allocateIfActive(capacity);
            }
            buffer = Arrays.copyOf(buffer, capacity);
        }
    }
}
