package org.tallystick.projection;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/** A watchdog that preempts a writer whose step is overdue and that must yield its slot. Thread-safe. */
final class WriterWatchdog implements AutoCloseable {
    /** The time after which a step is overdue. */
    static final Duration STEP_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Cancelling has no effect between statements, so it is retried before the connection is aborted. */
    private static final int CANCELLATIONS = 3;

    /**
     * The preemption actions. Both may block.
     *
     * @param cancel cancels the running SQL statement; after an abort alone, PostgreSQL would keep the session while the
     *     statement waits
     * @param abort closes the connection, for an unresponsive database
     */
    record PreemptionActions(Runnable cancel, Runnable abort) {}

    private final NodeRuntime runtime;
    private final Executor preemptionExecutor;
    private final BooleanSupplier mustYield;
    private final PreemptionActions actions;
    private volatile long stepStartNanos;
    private volatile int attempts; // preemption attempts; written by one check at a time
    private volatile boolean closed;
    private volatile Scheduler.Scheduled timer;

    /** The supplier is polled about once per second while a step is overdue. */
    WriterWatchdog(
            NodeRuntime runtime, Executor preemptionExecutor, BooleanSupplier mustYield, PreemptionActions actions) {
        this.runtime = runtime;
        this.preemptionExecutor = preemptionExecutor;
        this.mustYield = mustYield;
        this.actions = actions;
    }

    /** Starts watching the first step. */
    void start() {
        startStep();
        scheduleCheck(STEP_TIMEOUT);
    }

    void startStep() {
        stepStartNanos = runtime.nanoTime();
    }

    /** Whether the writer should release its slot immediately. */
    boolean isPreempted() {
        return attempts > 0;
    }

    private void scheduleCheck(Duration delay) {
        timer = runtime.schedule(delay, this::check);
    }

    private void check() {
        if (closed) {
            return;
        }
        boolean isOverdue = runtime.nanoTime() - stepStartNanos >= STEP_TIMEOUT.toNanos();
        if (isPreempted() || (isOverdue && mustYield.getAsBoolean())) {
            preemptionExecutor.execute(this::preempt);
        } else {
            scheduleCheck(INTERVAL);
        }
    }

    private void preempt() {
        if (!closed) {
            int attempt = attempts + 1;
            attempts = attempt;
            (attempt <= CANCELLATIONS ? actions.cancel() : actions.abort()).run();
            scheduleCheck(INTERVAL);
        }
    }

    /** Stops the watchdog without blocking. */
    @Override
    public void close() {
        closed = true;
        if (timer != null) {
            timer.cancel();
        }
    }
}
