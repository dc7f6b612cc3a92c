package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private final Turns<String> turns = new Turns<>();

    @Test
    void eachTaskWaitsFromWhenItBecameDue() {
        assertThat(turns.firstToHaveWaited(List.of("close"), 10, 100)).isEmpty();
        assertThat(turns.firstToHaveWaited(List.of("report", "close"), 10, 110)).contains("close");
        assertThat(turns.firstToHaveWaited(List.of("report", "close"), 10, 120)).contains("report");
    }

    @Test
    void aTaskThatAnotherHasDoneWaitsAgainWhenItReturns() {
        turns.firstToHaveWaited(List.of("open"), 10, 100);
        turns.firstToHaveWaited(List.of(), 10, 105);

        assertThat(turns.firstToHaveWaited(List.of("open"), 10, 110)).isEmpty();
    }
}
