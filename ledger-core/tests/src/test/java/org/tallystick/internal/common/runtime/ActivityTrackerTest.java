package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class ActivityTrackerTest {
    private static final Duration PACE = Duration.ofSeconds(1);

    private final SimScheduler scheduler = new SimScheduler();
    private final NodeRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, failure) -> {});
    private final ActivityTracker activity = new ActivityTracker(runtime::nanoTime);
    private int runs;

    private void pass(Duration time) {
        scheduler.run(time.plusMillis(1).toNanos());
    }

    private Scheduler.Scheduled schedule() {
        return activity.schedule(runtime, PACE, () -> runs++);
    }

    @Test
    void whileActiveATaskRunsAfterItsDelay() {
        schedule();
        pass(PACE);
        assertThat(runs).isOne();
        assertThat(activity.isIdle()).isFalse();
    }

    @Test
    void whileIdleATaskIsPutOffButNotForEver() {
        pass(ActivityTracker.IDLE_AFTER);
        assertThat(activity.isIdle()).isTrue();
        schedule();
        pass(Duration.ofSeconds(9));
        assertThat(runs).isZero();
        pass(Duration.ofSeconds(11));
        activity.markActive();
        pass(PACE);
        assertThat(runs).isOne();
    }

    @Test
    void activityLetsATaskThatWasPutOffRunOnce() {
        pass(ActivityTracker.IDLE_AFTER);
        schedule();
        schedule().cancel();
        pass(PACE.multipliedBy(2));
        activity.markActive();
        pass(Duration.ZERO);
        assertThat(runs).isOne();
        pass(ActivityTracker.MAX_DEFERRAL);
        assertThat(runs).isOne();
    }
}
