package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

class WriterWatchdogTest {
    private final List<String> preemptions = new ArrayList<>();
    private long now;
    private long dueAt;
    private Runnable due = () -> {};
    private boolean othersWait = true;
    private WriterWatchdog watch;

    @BeforeEach
    void start() {
        NodeRuntime runtime = (NodeRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeRuntime.class},
                (self, method, arguments) -> method.getName().equals("nanoTime")
                        ? (Object) now
                        : schedule((Duration) arguments[0], (Runnable) arguments[1]));
        WriterWatchdog.PreemptionActions actions =
                new WriterWatchdog.PreemptionActions(() -> preemptions.add("cancel"), () -> preemptions.add("abort"));
        watch = new WriterWatchdog(runtime, Runnable::run, () -> othersWait, actions);
        watch.start();
    }

    /** Cancelling comes too late, as it may. */
    private Scheduler.Scheduled schedule(Duration delay, Runnable task) {
        dueAt = now + delay.toNanos();
        due = task;
        return () -> {};
    }

    private void passSeconds(long seconds) {
        for (long second = 0; second < seconds; second++) {
            now += Duration.ofSeconds(1).toNanos();
            if (now == dueAt) {
                due.run();
            }
        }
    }

    @Test
    void aLongTurnOfShortStepsIsLeftAlone() {
        for (int step = 0; step < 10; step++) {
            passSeconds(WriterWatchdog.STEP_TIMEOUT.toSeconds() - 1);
            watch.startStep();
        }

        assertThat(watch.isPreempted()).isFalse();
        assertThat(preemptions).isEmpty();
    }

    @Test
    void anOverdueStepContinuesUntilItMustYieldAndIsAbortedIfCancellingFails() {
        othersWait = false;
        passSeconds(60);
        assertThat(preemptions).isEmpty();

        othersWait = true;
        passSeconds(1);
        othersWait = false;
        passSeconds(3);

        assertThat(watch.isPreempted()).isTrue();
        assertThat(preemptions).containsExactly("cancel", "cancel", "cancel", "abort");
    }

    @Test
    void aTurnThatHasEndedIsNotBrokenOff() {
        passSeconds(WriterWatchdog.STEP_TIMEOUT.toSeconds());
        watch.close();
        passSeconds(60);

        assertThat(preemptions).containsExactly("cancel");
    }
}
