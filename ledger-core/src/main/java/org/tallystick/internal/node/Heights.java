package org.tallystick.internal.node;

/** Checks the heights that an application passes to the API. */
final class Heights {
    private Heights() {}

    static void require(long height) {
        if (height < 0) {
            throw new IllegalArgumentException("height must not be negative: " + height);
        }
    }
}
