package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapBudgetTest {
    @ParameterizedTest
    @ValueSource(longs = {170, 206, 512, 1_024, 65_536})
    void theBudgetsOfAPlainNodeLeaveRoomForTheCaches(long heapMib) {
        long heap = heapMib << 20;

        long total = EnumSet.complementOf(EnumSet.of(HeapBudget.UPLOADS, HeapBudget.WRITES)).stream()
                .mapToLong(budget -> budget.bytes(heap))
                .sum();

        assertThat(total).isLessThan(heap * 7 / 10);
    }

    @Test
    void aResponseThatCanBeReceivedCanBeQueued() {
        assertThat(HeapBudget.SYNC_RESPONSES.bytes(0)).isGreaterThanOrEqualTo(HeapBudget.UNFINISHED_FRAMES.bytes(0));
    }

    @Test
    void aTinyHeapGetsTheMinimumBudgets() {
        assertThat(HeapBudget.UNFINISHED_FRAMES.bytes(32 << 20)).isGreaterThan(18 << 20);
    }

    @Test
    void aBufferKeepsItsOwnLowerLimit() {
        assertThat(HeapBudget.GATEWAY.limit(1_000)).isEqualTo(1_000);
        assertThat(HeapBudget.GATEWAY.limit(Long.MAX_VALUE))
                .isEqualTo(HeapBudget.GATEWAY.bytes(Runtime.getRuntime().maxMemory()));
    }
}
