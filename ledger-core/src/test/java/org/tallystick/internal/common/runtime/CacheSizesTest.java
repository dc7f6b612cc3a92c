package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheSizesTest {
    @ParameterizedTest
    @CsvSource({"64, 16", "319, 16", "320, 32", "639, 32", "640, 64", "65536, 64"})
    void aCacheShrinksWithTheHeapDownToAQuarter(long heapMib, long expectedMib) {
        assertThat(CacheSizes.scaled(64L << 20, heapMib << 20)).isEqualTo(expectedMib << 20);
    }
}
