package org.tallystick.benchmarks.load.driver;

import java.util.HexFormat;

/** Derives the key of a write from its number. Consecutive keys are far apart in a store's order. */
final class StoreKeys {
    private StoreKeys() {}

    static String of(long number) {
        return HexFormat.of().toHexDigits(Long.reverse(number));
    }

    static long numberOf(String key) {
        return Long.reverse(HexFormat.fromHexDigitsToLong(key));
    }
}
