package org.tallystick.certificates;

import java.security.SecureRandom;

/** The source of keys, salts and nonces. Thread-safe. */
final class RandomBytes {
    private RandomBytes() {}

    /** Fills an array with unpredictable bytes. */
    static void fill(byte[] bytes) {
        new SecureRandom().nextBytes(bytes);
    }
}
