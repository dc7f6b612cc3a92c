package org.tallystick.crypto;

import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.support.Experimental;

/** Randomness for keys, salts and nonces. It is the JDK's own, whatever security providers the host has added. Thread-safe. */
@Experimental
public final class RandomBytes {
    private RandomBytes() {}

    /** Fills an array with unpredictable bytes. */
    public static void fill(byte[] bytes) {
        JdkProvider.random().nextBytes(bytes);
    }
}
