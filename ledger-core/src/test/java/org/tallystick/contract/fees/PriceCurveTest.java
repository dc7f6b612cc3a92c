package org.tallystick.contract.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.fees.FeesContract.Tariff;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Hash;

class PriceCurveTest {
    private static final FeeTerms TERMS = new FeeTerms(1_000, 100_000, 4, 1_000_000, 10_000);
    private static final Tariff CALM = new Tariff(Hash.ZERO, TERMS, at(0), 0);

    private static Instant at(long seconds) {
        return Instant.ofEpochSecond(seconds);
    }

    @Test
    void thePriceDoublesWithTheBacklogAndHalvesWithTimeAlone() {
        Tariff loaded = CALM.after(at(0), 20_000_000);

        assertThat(Stream.of(0, 5, 10, 20, 1_000).map(second -> loaded.priceAt(at(second))))
                .containsExactly(4_000L, 3_000L, 2_000L, 1_000L, 1_000L);
    }

    @Test
    void howALeaderCutsTheLoadIntoBlocksDoesNotMatter() {
        Tariff inSmallBlocks = CALM;
        for (int block = 0; block < 1_000; block++) {
            inSmallBlocks = inSmallBlocks.after(Instant.ofEpochMilli(block), 30_000);
        }

        assertThat(inSmallBlocks.priceAt(at(1)))
                .isEqualTo(CALM.after(at(0), 30_000_000).priceAt(at(1)));
    }

    @Test
    void idleTimeIsNotSavedUpForALaterBurst() {
        assertThat(CALM.after(at(86_400), 10_000_000).priceAt(at(86_400))).isEqualTo(2_000);
    }

    @Test
    void afterAnyOverloadThePriceIsBoundedAndFallsSoon() {
        Tariff flooded = CALM.after(at(0), Long.MAX_VALUE).after(at(0), Long.MAX_VALUE);

        assertThat(flooded.priceAt(at(0))).isEqualTo(100_000);
        assertThat(flooded.priceAt(at(70))).isEqualTo(1_000);
    }

    @Test
    void theMostExtremeTermsDoNotOverflow() {
        for (long min : new long[] {1, FeeTerms.MAX_PRICE - 1, FeeTerms.MAX_PRICE}) {
            FeeTerms terms = new FeeTerms(min, FeeTerms.MAX_PRICE, 1_000, 1, 86_400_000);
            Tariff flooded = new Tariff(Hash.ZERO, terms, at(0), 0).after(at(0), Long.MAX_VALUE);

            assertThat(flooded.priceAt(at(1))).isBetween(min, FeeTerms.MAX_PRICE);
            assertThat(flooded.priceAt(Instant.ofEpochMilli(Long.MAX_VALUE))).isEqualTo(min);
        }
    }
}
