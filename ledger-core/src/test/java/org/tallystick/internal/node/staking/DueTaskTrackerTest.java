package org.tallystick.internal.node.staking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DueTaskTrackerTest {
    private final DueTaskTracker<String> tracker = new DueTaskTracker<>();

    @Test
    void eachTaskWaitsFromWhenItBecameDue() {
        assertThat(tracker.firstOverdue(List.of("close"), 10, 100)).isEmpty();
        assertThat(tracker.firstOverdue(List.of("report", "close"), 10, 110)).contains("close");
        assertThat(tracker.firstOverdue(List.of("report", "close"), 10, 120)).contains("report");
    }

    @Test
    void aTaskThatAnotherHasDoneWaitsAgainWhenItReturns() {
        tracker.firstOverdue(List.of("open"), 10, 100);
        tracker.firstOverdue(List.of(), 10, 105);

        assertThat(tracker.firstOverdue(List.of("open"), 10, 110)).isEmpty();
    }
}
