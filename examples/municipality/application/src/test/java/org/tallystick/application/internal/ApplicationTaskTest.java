package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Operation;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Scheduler;

class ApplicationTaskTest {
    private final AtomicBoolean fails = new AtomicBoolean(true);
    private final List<Duration> delays = new ArrayList<>();
    private final BackgroundTask task = onThisThread(new ApplicationTask("count", Duration.ofSeconds(1), () -> {
        if (fails.get()) {
            throw new IllegalStateException("Zoë");
        }
        return false;
    }));

    /** Returns a task that runs only when the test says so, and records its delays. */
    private BackgroundTask onThisThread(ApplicationTask work) {
        Scheduler recorder = (delay, timer) -> {
            delays.add(delay);
            return () -> {};
        };
        return work.toBackgroundTask(recorder, Runnable::run);
    }

    @Test
    void failuresLengthenThePauseAndShowInHealthUntilOneSucceeds() {
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            task.retryNow();
            pauses.add(delays.remove(0).toSeconds());
        }
        assertThat(pauses).containsExactly(2L, 4L, 8L, 16L, 30L, 30L);
        assertThat(task.warning()).contains("The application cannot count: java.lang.IllegalStateException. Retrying.");

        fails.set(false);
        task.retryNow();
        assertThat(delays.remove(0)).hasSeconds(1);
        assertThat(task.warning()).isEmpty();
    }

    private BackgroundTask failingWith(RuntimeException... faults) {
        Queue<RuntimeException> left = new ArrayDeque<>(List.of(faults));
        return onThisThread(new ApplicationTask("file", Duration.ofHours(6), () -> {
            if (!left.isEmpty()) {
                throw left.remove();
            }
            return false;
        }));
    }

    @Test
    void workThatARequestHasOvertakenIsRepeatedImmediatelyAndIsNoFault() {
        for (RuntimeException lost :
                List.of(Operation.rejection("Overtaken"), new RevertedException("Overtaken", ""))) {
            BackgroundTask overtaken = failingWith(lost);

            overtaken.retryNow();

            assertThat(overtaken.warning()).isEmpty();
        }
    }

    @Test
    void workThatIsOvertakenTwiceOrFailsOtherwiseShowsInHealth() {
        BackgroundTask twice = failingWith(Operation.rejection("Overtaken"), Operation.rejection("Overtaken"));
        BackgroundTask other = failingWith(new RevertedException("MissingRole", ""));

        twice.retryNow();
        other.retryNow();

        assertThat(twice.warning()).isPresent();
        assertThat(other.warning()).isPresent();
    }
}
