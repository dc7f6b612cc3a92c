package org.tallystick.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.CanonicalForm;

/**
 * One decoder under test.
 *
 * @param name says what the input is
 * @param seeds valid inputs, made by the real encoders
 * @param check runs the decoder
 * @param fixedBytes the memory that the check may allocate in addition to {@link FuzzHarness#BYTES_PER_INPUT_BYTE}
 */
public record FuzzCase(String name, List<Bytes> seeds, Check check, long fixedBytes) {
    private static final long DEFAULT_FIXED_BYTES = 1 << 20;

    /** Runs a decoder on one input. */
    @FunctionalInterface
    public interface Check {
        /**
         * Returns if the input is accepted. Any exception but the following is a finding.
         *
         * @throws MalformedException if the decoder rejects the input in its documented way
         */
        void run(Bytes input) throws Exception;
    }

    public static FuzzCase of(String name, List<Bytes> seeds, Check check) {
        return new FuzzCase(name, seeds, check, DEFAULT_FIXED_BYTES);
    }

    /** A format that is hashed or signed, so that an accepted input must be the encoding of its value. */
    public static <T> FuzzCase canonical(
            String name, List<? extends T> values, Function<T, Bytes> encoder, CanonicalForm.Decoder<T> decoder) {
        return of(
                name,
                values.stream().map(encoder).toList(),
                input -> requireSame(input, encoder.apply(decoder.decode(input))));
    }

    /** Returns this case with a higher limit, for a check that builds a node or a store for each input. */
    public FuzzCase allocating(int mebibytes) {
        return new FuzzCase(name, seeds, check, (long) mebibytes << 20);
    }

    /** Fails unless an accepted input was encoded again to the same bytes. */
    public static void requireSame(Bytes input, Bytes encodedAgain) {
        if (!input.equals(encodedAgain)) {
            throw new AssertionError(input.toHex() + " is accepted, but encodes to " + encodedAgain.toHex());
        }
    }

    /** Reports a rejection that the decoder documents as a result instead of an exception. */
    public static void rejectUnless(boolean isAccepted, Object result) throws MalformedException {
        if (!isAccepted) {
            throw new MalformedException(String.valueOf(result));
        }
    }

    /** Returns an input that starts with one byte for each choice. */
    public static Bytes withChoices(Bytes rest, int... choices) {
        CanonicalWriter out = new CanonicalWriter(choices.length + rest.size());
        Arrays.stream(choices).forEach(out::u8);
        return out.raw(rest).toBytes();
    }

    /** Reads one byte that selects an option. */
    public static <T> T choose(CanonicalReader in, List<T> options) throws MalformedException {
        return options.get(in.u8("choice") % options.size());
    }

    /** Reads what follows the choices. */
    public static Bytes rest(CanonicalReader in) throws MalformedException {
        return in.raw("rest", in.remaining());
    }

    /** Replaces the SHA-256 checksum at the end of a file by the right one, as an attacker would. */
    public static Bytes withChecksum(Bytes file) {
        if (file.size() < Hash.SIZE) {
            return file;
        }
        Bytes content = file.slice(0, file.size() - Hash.SIZE);
        return new CanonicalWriter(file.size())
                .raw(content)
                .hash(Sha256.hash(content))
                .toBytes();
    }
}
