package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.function.Function;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.support.Experimental;

/**
 * Checks that an encoding is canonical: every value has one encoding, and the decoder accepts nothing else.
 *
 * @param <T> the encoded type
 * @param encoder encodes a value
 * @param decoder decodes it; may throw only {@link MalformedException}
 */
@Experimental
public record CanonicalForm<T>(Function<T, Bytes> encoder, Decoder<T> decoder) {
    /** The decoding budget of one check, in bytes. Encodings of up to a thousand bytes are tested at every offset. */
    private static final int DECODE_BUDGET = 1_000_000;

    private static final int[] CORRUPT_LENGTHS = {Integer.MAX_VALUE, -1, 0x00FF_FFFF, 0xFFFF_0000, 0x0001_0000};

    /** Decodes a value. */
    public interface Decoder<T> {
        /** Decodes input that must be exactly one encoded value. */
        T decode(Bytes bytes) throws MalformedException;
    }

    /** Runs all the checks below on one value. */
    public void check(T value, Random random) throws MalformedException {
        Bytes encoding = checkRoundTrip(value);
        checkTruncations(encoding);
        checkCorruptLengths(encoding);
        checkMutations(encoding, Math.min(200, 10 + DECODE_BUDGET / (encoding.size() + 1)), random);
    }

    /** Checks that the value survives a round trip, and that encoding is deterministic. */
    public Bytes checkRoundTrip(T value) throws MalformedException {
        Bytes encoding = encoder.apply(value);
        T read = decoder.decode(encoding);
        assertThat(read).isEqualTo(value);
        assertThat(encoder.apply(read)).isEqualTo(encoding);
        return encoding;
    }

    /** Checks that truncated and extended encodings are rejected. */
    public void checkTruncations(Bytes encoding) {
        byte[] whole = encoding.toArray();
        for (int length = 0; length < whole.length; length += step(encoding)) {
            assertRejected(Bytes.copyOf(whole, 0, length), "the first " + length + " of " + whole.length + " bytes");
        }
        for (int next : new int[] {0, 1, 0xFF}) {
            byte[] longer = Arrays.copyOf(whole, whole.length + 1);
            longer[whole.length] = (byte) next;
            assertRejected(Bytes.wrap(longer), "a byte " + next + " after the end");
        }
    }

    /** Writes corrupt lengths at each offset, and checks that any accepted input is canonical. */
    public void checkCorruptLengths(Bytes encoding) {
        for (int at = 0; at + 4 <= encoding.size(); at += step(encoding)) {
            for (int length : CORRUPT_LENGTHS) {
                byte[] spoilt = encoding.toArray();
                for (int i = 0; i < 4; i++) {
                    spoilt[at + i] = (byte) (length >>> (24 - 8 * i));
                }
                checkAccepted(Bytes.wrap(spoilt));
            }
        }
    }

    /** Changes, adds, removes and swaps bytes, and checks that any accepted input is canonical. */
    public void checkMutations(Bytes encoding, int times, Random random) {
        for (int i = 0; i < times; i++) {
            checkAccepted(mutate(encoding, random));
        }
    }

    /** Applies one to three random mutations. */
    public static Bytes mutate(Bytes encoding, Random random) {
        byte[] bytes = encoding.toArray();
        for (int changes = 1 + random.nextInt(3); changes > 0 && bytes.length > 0; changes--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = (byte) random.nextInt(256);
                case 2 -> {
                    byte[] shorter = new byte[bytes.length - 1];
                    System.arraycopy(bytes, 0, shorter, 0, at);
                    System.arraycopy(bytes, at + 1, shorter, at, shorter.length - at);
                    bytes = shorter;
                }
                default -> {
                    byte[] longer = new byte[bytes.length + 1];
                    System.arraycopy(bytes, 0, longer, 0, at);
                    longer[at] = (byte) random.nextInt(4);
                    System.arraycopy(bytes, at, longer, at + 1, bytes.length - at);
                    bytes = longer;
                }
            }
        }
        return Bytes.wrap(bytes);
    }

    private static int step(Bytes encoding) {
        return 1 + (int) ((long) encoding.size() * encoding.size() / (DECODE_BUDGET + 1));
    }

    private void checkAccepted(Bytes bytes) {
        T value;
        try {
            value = decoder.decode(bytes);
        } catch (MalformedException e) {
            return;
        }
        Bytes encoding = encoder.apply(value);
        if (!encoding.equals(bytes)) {
            throw new AssertionError(
                    bytes.toHex() + " was read as " + value + ", whose encoding is " + encoding.toHex());
        }
    }

    private void assertRejected(Bytes bytes, String what) {
        T value;
        try {
            value = decoder.decode(bytes);
        } catch (MalformedException e) {
            return;
        }
        throw new AssertionError(what + " must be rejected, but was read as " + value);
    }
}
