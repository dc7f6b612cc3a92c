package org.tallystick.internal.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.StoreCorruption;
import org.tallystick.api.StoreReport;
import org.tallystick.api.StoreReport.BadBlock;
import org.tallystick.api.StoreReport.Finding;

class StoreCorruptionTrackerTest {
    private final List<StoreCorruption> notifications = new ArrayList<>();
    private final StoreCorruptionTracker known = new StoreCorruptionTracker(notifications::add);

    /** Repeated checks must not count or report the same corruption again. */
    @Test
    void overflowEntriesAreCountedOnce() {
        known.onFullCheck(
                LongStream.range(0, StoreReport.MAX_FINDINGS)
                        .<Finding>mapToObj(height -> new BadBlock(height, "lost"))
                        .toList(),
                0);
        for (int look = 0; look < 3; look++) {
            known.onRangeCheck(5_000, 5_000, new StoreReport(9_000, 1, 0, List.of(new BadBlock(5_000, "lost")), 0));
        }
        assertThat(known.now().count()).isEqualTo(StoreReport.MAX_FINDINGS + 1);
        assertThat(notifications).hasSize(2);
    }
}
