package org.tallystick.testkit.sim.byzantine;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** A byte-level mutation fuzzer for messages. */
public final class MessageMutator {
    private MessageMutator() {}

    /** Returns a mutated copy of a message, possibly spliced with {@code other}. */
    public static byte[] mutate(byte[] message, byte[] other, RandomGenerator random) {
        if (message.length < 16) {
            return other.clone();
        }
        byte[] copy = message.clone();
        int at = random.nextInt(copy.length - 8);
        switch (random.nextInt(6)) {
            case 0 -> copy[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> ByteBuffer.wrap(copy).putLong(at, random.nextLong());
            case 2 -> ByteBuffer.wrap(copy).putLong(at, ByteBuffer.wrap(copy).getLong(at) + 1);
            case 3 -> ByteBuffer.wrap(copy).putLong(at, random.nextInt(100));
            case 4 -> copy = Arrays.copyOf(copy, at);
            default -> System.arraycopy(other, 0, copy, 0, Math.min(at, other.length));
        }
        return copy;
    }
}
