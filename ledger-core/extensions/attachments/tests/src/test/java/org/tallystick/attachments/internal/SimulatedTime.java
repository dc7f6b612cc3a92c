package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** A {@link CustodianRuntime} whose tasks run only while a test lets time pass. */
final class SimulatedTime {

    /** Enough for tasks to be handed over, and far less than any pause of the attachments. */
    private static final Duration MOMENT = Duration.ofMillis(2);

    private final SimScheduler scheduler = new SimScheduler();
    private final List<Throwable> thrown = new ArrayList<>();
    private final NodeRuntime nodeRuntime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, failure) -> thrown.add(failure));
    private final CustodianRuntime runtime = new CustodianRuntime(nodeRuntime);

    NodeRuntime nodeRuntime() {
        return nodeRuntime;
    }

    CustodianRuntime runtime() {
        return runtime;
    }

    /** Also asserts that no task has thrown. */
    void pass(Duration time) {
        scheduler.run(time.plus(MOMENT).toNanos());
        assertThat(thrown).isEmpty();
    }

    void passMoment() {
        pass(Duration.ZERO);
    }

    /** Why a future has failed. */
    static Throwable failureOf(CompletableFuture<?> future) {
        assertThat(future).isCompletedExceptionally();
        return IoFutures.causeOf(catchThrowable(future::join));
    }
}
