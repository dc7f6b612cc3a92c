package org.tallystick.internal.block;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How much more of a block a flood gets than the payers that compete with it. */
class BlockBuilderTest {
    /** The time between blocks at which a chain settles, when a flood always takes its whole lead. */
    private static long settledMillis(long ofEmptyBlock, long ofFullBlock) {
        long millis = ofEmptyBlock;
        for (int block = 0; block < 100; block++) {
            double filled = Math.min(1, BlockBuilder.leadAfter(millis));
            millis = ofEmptyBlock + Math.round(filled * (ofFullBlock - ofEmptyBlock));
        }
        return millis;
    }

    @Test
    void aFloodDoesNotMakeSlowBlocksEverSlower() {
        assertThat(settledMillis(150, 3_000)).isLessThan(300);
    }

    @Test
    void withQuickBlocksTheLeadIsHalfABlockASecond() {
        assertThat(BlockBuilder.leadAfter(20)).isEqualTo(0.01);
        assertThat(BlockBuilder.leadAfter(50)).isEqualTo(0.025);
    }

    @Test
    void theQuickestBlocksStillHaveALead() {
        assertThat(BlockBuilder.leadAfter(1)).isEqualTo(1.0 / 128);
    }

    @Test
    void blocksThatAreMinutesApartCanBeFilled() {
        assertThat(BlockBuilder.leadAfter(120_000)).isGreaterThan(1);
    }
}
