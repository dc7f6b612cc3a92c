package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;

/** Polls each {@link ServiceTask} on its own executor, so that a blocked task delays neither the node nor other tasks. Thread-safe. */
public final class ServiceThreads implements AutoCloseable {
    /** The ledger's time is unavailable while its node restarts, so this many consecutive failed polls are not reported. */
    private static final int TOLERATED_FAILURES = 2;

    private final NodeRuntime runtime;
    private final List<BackgroundTask> pollers = new ArrayList<>();

    /**
     * Creates the pollers without starting them. Each task attempts a step every {@code poll}, less often on an idle ledger,
     * and immediately after any task has made progress.
     *
     * @param runtimes the ledger's {@code LedgerOperations.newRuntime}
     * @param warnings receives failures outside the steps; each task reports those of its steps
     */
    public ServiceThreads(
            BiFunction<String, Duration, NodeRuntime> runtimes,
            TaskWarnings warnings,
            String service,
            List<ServiceTask> tasks,
            Duration poll) {
        this.runtime = runtimes.apply("tallystick-" + service, Duration.ZERO);
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(poll), "runs the " + service + " service")
                .withTolerance(failure -> TOLERATED_FAILURES);
        for (ServiceTask task : tasks) {
            pollers.add(
                    BackgroundTask.builder(policy, runtime::scheduleRoutine, runtime.serial("task-" + pollers.size()))
                            .reportTo(warnings)
                            .build(() -> {
                                if (task.attempt()) {
                                    wake();
                                }
                                return poll;
                            }));
        }
    }

    public void start() {
        wake();
    }

    /** Triggers an attempt of every task. */
    public void wake() {
        pollers.forEach(BackgroundTask::retryNow);
    }

    /** Interrupts the tasks, and waits for them. */
    @Override
    public void close() {
        pollers.forEach(BackgroundTask::close);
        runtime.close();
    }
}
