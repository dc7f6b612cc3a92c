package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.model.PollFault;

class CheckQueueTest {
    private final List<Runnable> tasks = new ArrayList<>();
    private final CheckQueue queue = new CheckQueue(tasks::add, 3);
    private final List<String> concluded = new ArrayList<>();

    private void runBackwards() {
        Collections.reverse(tasks);
        tasks.forEach(Runnable::run);
    }

    @Test
    void checksAreConcludedInTheirOrderAndFewWait() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            queue.add(name, () -> () -> concluded.add(name));
        }
        runBackwards();
        queue.add("d", () -> () -> concluded.add("d"));
        assertThat(concluded).containsExactly("a");

        runBackwards();
        queue.drain();

        assertThat(concluded).containsExactly("a", "b", "c", "d");
    }

    @Test
    void theEarliestFaultIsReportedWithItsPlace() throws Exception {
        for (String name : List.of("a", "b")) {
            queue.add(name, () -> {
                throw new RecordRejected(PollFault.POINT, "false");
            });
        }
        runBackwards();

        assertThatThrownBy(queue::drain).hasMessage("a: false");
    }
}
