package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteBufferBudgetTest {
    private final WriteBufferBudget budget = new WriteBufferBudget(100);
    private final List<String> flushed = new ArrayList<>();
    private final WriteBufferBudget.Share idle = budget.join(80, () -> flushed.add("idle"));
    private final WriteBufferBudget.Share busy = budget.join(80, () -> flushed.add("busy"));

    @Test
    void theLargestIsFlushedAlthoughAnotherWrites() {
        idle.written(70);
        busy.written(30);
        assertThat(flushed).isEmpty();

        busy.written(1);

        assertThat(flushed).containsExactly("idle");
        assertThat(budget.total()).isEqualTo(31);
    }

    @Test
    void aStoreCountsForNoMoreThanItsOwnLimit() {
        busy.written(1_000);

        assertThat(budget.total()).isEqualTo(80);
        assertThat(flushed).isEmpty();
    }

    @Test
    void aClosedStoreReleasesItsCapacity() {
        idle.written(70);
        idle.close();
        busy.written(80);

        assertThat(flushed).isEmpty();
    }
}
