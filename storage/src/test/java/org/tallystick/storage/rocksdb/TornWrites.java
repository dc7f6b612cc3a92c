package org.tallystick.storage.rocksdb;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Simulates a power cut during a write to a file. */
final class TornWrites {
    private static final int SECTOR = 512;

    private TornWrites() {}

    /** Returns the file with some of its sectors written, in any order. Its size is the old or the new one. */
    static byte[] between(byte[] before, byte[] after, RandomGenerator random) {
        byte[] torn = Arrays.copyOf(before, random.nextBoolean() ? before.length : after.length);
        double written = random.nextInt(5) / 4.0;
        for (int at = 0; at < torn.length; at += SECTOR) {
            if (random.nextDouble() < written) {
                System.arraycopy(after, at, torn, at, Math.min(SECTOR, torn.length - at));
            }
        }
        return torn;
    }
}
