package org.tallystick.codec;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.support.Experimental;

/**
 * Strict decoder for the canonical encoding. Rejects lengths beyond the input, out-of-range values, malformed UTF-8 and
 * trailing bytes. Allocation is bounded by the input size.
 */
@Experimental
public final class CanonicalReader {
    private static final int MAX_LABEL = 200;

    /** Lenient decoding puts this in place of malformed bytes. It is also a valid character. */
    private static final char REPLACEMENT_CHARACTER = 0xFFFD;

    private final boolean zeroCopy;
    private Bytes source;
    private int position;

    /** Creates a reader over an array. The array must not be modified afterwards, since decoded values may share it. */
    public CanonicalReader(byte[] source) {
        this(Bytes.wrap(source), false);
    }

    private CanonicalReader(Bytes source, boolean zeroCopy) {
        this.source = source;
        this.zeroCopy = zeroCopy;
    }

    /** Creates a reader over the bytes. */
    public static CanonicalReader of(Bytes bytes) {
        return new CanonicalReader(bytes, false);
    }

    /** Creates a zero-copy reader that returns views of the input. Use it for values that do not outlive the input. */
    public static CanonicalReader sharing(Bytes bytes) {
        return new CanonicalReader(bytes, true);
    }

    /** Decoder for one value. */
    @FunctionalInterface
    public interface Part<T> {
        /** Reads the value at the reader's current position. */
        T read(CanonicalReader in) throws MalformedException;
    }

    /** Decodes one value that must consume the entire input. */
    public static <T> T whole(Bytes encoded, String what, Part<T> part) throws MalformedException {
        CanonicalReader in = of(encoded);
        T value = in.part(what, part);
        in.end(what);
        return value;
    }

    /** Reads one value; an {@link IllegalArgumentException} from its constructor means that it is malformed. */
    public <T> T part(String what, Part<T> part) throws MalformedException {
        try {
            return part.read(this);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(label(what) + ": " + e.getMessage(), e);
        }
    }

    /** Reads {@code count} consecutive values. */
    public <T> List<T> list(int count, Part<T> part) throws MalformedException {
        List<T> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(part.read(this));
        }
        return items;
    }

    /** Reads a one-byte format version, which must equal {@code known}. */
    public void version(String what, int known) throws MalformedException {
        int version = u8(remaining() == 0 ? label(what) + " version" : what); // build the message only on error
        if (version != known) {
            throw new MalformedException(
                    label(what) + " version " + version + " is not supported; the current version is " + known);
        }
    }

    /** Resets the reader to the start of new input. */
    public void restart(Bytes bytes) {
        source = bytes;
        position = 0;
    }

    /** Reads an unsigned byte. */
    public int u8(String what) throws MalformedException {
        requireRemaining(1, what);
        return source.get(position++) & 0xFF;
    }

    /** Reads an unsigned 16-bit integer. */
    public int u16(String what) throws MalformedException {
        requireRemaining(2, what);
        int value = peekU16();
        position += 2;
        return value;
    }

    /** Reads a 32-bit integer from 0 to {@code max}. */
    public int u32(String what, int max) throws MalformedException {
        int value = (int) number(what, Integer.BYTES);
        if (value < 0 || value > max) {
            throw new MalformedException(label(what) + " is " + Integer.toUnsignedString(value) + ", at most " + max);
        }
        return value;
    }

    /** Reads a 64-bit integer from 0 to 2⁶³ − 1. */
    public long u64(String what) throws MalformedException {
        long value = number(what, Long.BYTES);
        if (value < 0) {
            throw new MalformedException(
                    label(what) + " is " + Long.toUnsignedString(value) + ", at most " + Long.MAX_VALUE);
        }
        return value;
    }

    /** Reads a signed 64-bit integer, stored with its sign bit inverted. */
    public long i64(String what) throws MalformedException {
        return number(what, Long.BYTES) ^ Long.MIN_VALUE;
    }

    /** Reads a signed 32-bit integer, stored with its sign bit inverted. */
    public int i32(String what) throws MalformedException {
        return (int) number(what, Integer.BYTES) ^ Integer.MIN_VALUE;
    }

    private long number(String what, int bytes) throws MalformedException {
        requireRemaining(bytes, what);
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value = value << 8 | (source.get(position++) & 0xFF);
        }
        return value;
    }

    /** Reads a zero-terminated string of at most {@code max} bytes of well-formed UTF-8. */
    public String string(String what, int max) throws MalformedException {
        int start = position;
        skipString(what, max);
        return text(what, source.view(start, position - 1 - start));
    }

    /** Skips what {@link #string} reads, without checking that it is UTF-8. */
    public void skipString(String what, int max) throws MalformedException {
        int limit = (int) Math.min(max + 1L, remaining());
        int length = 0;
        while (length <= limit - Long.BYTES && !hasZeroByte(source.littleEndianAt(position + length))) {
            length += Long.BYTES;
        }
        while (length < limit && source.get(position + length) != 0) {
            length++;
        }
        if (length > max || length == remaining()) {
            throw new MalformedException(
                    label(what) + (length > max ? " has more than " + max + " bytes" : " has no zero byte at its end"));
        }
        position += length + 1;
    }

    /** Subtracting 1 sets a byte's highest bit, where it was clear, only if that byte or a lower one is zero. */
    private static boolean hasZeroByte(long word) {
        return ((word - 0x0101_0101_0101_0101L) & ~word & 0x8080_8080_8080_8080L) != 0;
    }

    /** Consumes the expected bytes if they come next. */
    public boolean take(Bytes expected) {
        boolean next = remaining() >= expected.size() && source.hasAt(position, expected);
        position += next ? expected.size() : 0;
        return next;
    }

    /** Reads a 32-byte hash. */
    public Hash hash(String what) throws MalformedException {
        requireRemaining(Hash.SIZE, what);
        Hash hash = Hash.of(source, position);
        position += Hash.SIZE;
        return hash;
    }

    /** Reads a 32-byte hash, reusing {@code likely} if it matches. */
    public Hash hash(String what, Hash likely) throws MalformedException {
        requireRemaining(Hash.SIZE, what);
        Hash hash = source.hasAt(position, likely) ? likely : Hash.of(source, position);
        position += Hash.SIZE;
        return hash;
    }

    /** Reads a fixed number of bytes. */
    public Bytes raw(String what, int length) throws MalformedException {
        requireRemaining(length, what);
        Bytes bytes = zeroCopy ? source.view(position, length) : source.slice(position, length);
        position += length;
        return bytes;
    }

    /** Reads up to {@code max} bytes with a four-byte length prefix. */
    public Bytes bytes32(String what, int max) throws MalformedException {
        int length = u32(what, Integer.MAX_VALUE); // build the message only on error
        if (length > max) {
            throw new MalformedException("length of " + label(what) + " is " + length + ", at most " + max);
        }
        return raw(what, length);
    }

    /** Reads up to {@code max} bytes with a two-byte length prefix. */
    public Bytes bytes16(String what, int max) throws MalformedException {
        int length = u16(what);
        if (length > max) {
            throw new MalformedException(label(what) + " has " + length + " bytes, at most " + max);
        }
        return raw(what, length);
    }

    /** Skips a value in the format of {@link #bytes16}. */
    public void skip16(String what, int max) throws MalformedException {
        int length = u16(what);
        if (length > max) {
            throw new MalformedException(label(what) + " has " + length + " bytes, at most " + max);
        }
        requireRemaining(length, what);
        position += length;
    }

    /** Reads bytes with a two-byte length prefix, reusing {@code likely} if it matches. */
    public Bytes bytes16(String what, int max, Bytes likely) throws MalformedException {
        int size = likely.size();
        if (size <= max && remaining() >= 2 + size && peekU16() == size && source.hasAt(position + 2, likely)) {
            position += 2 + size;
            return likely;
        }
        return bytes16(what, max);
    }

    /** Reads a well-formed UTF-8 string with a two-byte length prefix. */
    public String text(String what, int maxBytes) throws MalformedException {
        return text(what, bytes16(what, maxBytes));
    }

    /** Decodes well-formed UTF-8. */
    public static String text(String what, Bytes utf8) throws MalformedException {
        String lenient = utf8.toUtf8();
        if (lenient.indexOf(REPLACEMENT_CHARACTER) < 0) {
            return lenient;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(utf8.toBuffer())
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedException(label(what) + " is not UTF-8", e);
        }
    }

    /** Reads a signature scheme tag followed by a public key. */
    public PublicKey publicKey(String what) throws MalformedException {
        SignatureScheme scheme = scheme(what);
        return new PublicKey(scheme, raw(what, scheme.keySize()));
    }

    /** A scheme's tag. */
    public SignatureScheme scheme(String what) throws MalformedException {
        int tag = u8(what);
        try {
            return SignatureScheme.ofTag(tag);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(label(what) + ": " + e.getMessage(), e);
        }
    }

    /** The number of bytes read or skipped. */
    public int position() {
        return position;
    }

    /** Returns the bytes read since an earlier {@link #position}. */
    public Bytes since(int start) {
        return zeroCopy ? source.view(start, position - start) : source.slice(start, position - start);
    }

    /** Skips bytes, and returns their start offset. */
    public int skip(String what, int length) throws MalformedException {
        requireRemaining(length, what);
        int from = position;
        position += length;
        return from;
    }

    /** The number of bytes left. */
    public int remaining() {
        return source.size() - position;
    }

    /** Rejects trailing bytes. */
    public void end(String what) throws MalformedException {
        if (position != source.size()) {
            throw new MalformedException(
                    label(what) + " is followed by " + (source.size() - position) + " unexpected trailing bytes");
        }
    }

    private int peekU16() {
        return (source.get(position) & 0xFF) << 8 | (source.get(position + 1) & 0xFF);
    }

    private void requireRemaining(int count, String what) throws MalformedException {
        if (count > source.size() - position) {
            throw new MalformedException(
                    label(what) + " needs " + count + " bytes, but only " + (source.size() - position) + " are left");
        }
    }

    /** A contract chooses the name of what it reads, and does not pay for the message. */
    private static String label(String what) {
        return what == null || what.length() <= MAX_LABEL ? what : what.substring(0, MAX_LABEL);
    }
}
