package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DueTaskTrackerTest {
    private final DueTaskTracker<String> turns = new DueTaskTracker<>();

    @Test
    void eachTaskWaitsFromWhenItBecameDue() {
        assertThat(turns.firstOverdue(List.of("close"), 10, 100)).isEmpty();
        assertThat(turns.firstOverdue(List.of("report", "close"), 10, 110)).contains("close");
        assertThat(turns.firstOverdue(List.of("report", "close"), 10, 120)).contains("report");
    }

    @Test
    void aTaskThatAnotherHasDoneWaitsAgainWhenItReturns() {
        turns.firstOverdue(List.of("open"), 10, 100);
        turns.firstOverdue(List.of(), 10, 105);

        assertThat(turns.firstOverdue(List.of("open"), 10, 110)).isEmpty();
    }
}
