package org.tallystick.projection;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.tallystick.spi.runtime.NodeRuntime;

/** Breaks one turn of a writer off when a step of it is overdue, and it must make way. Safe for use by several threads. */
final class TurnWatch implements AutoCloseable {
    /** A step that has lasted this long is overdue. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A cancellation misses a writer that is between two statements, so it is repeated before the connection is given up. */
    private static final int CANCELLATIONS = 3;

    /**
     * How a turn is broken off. Both may block.
     *
     * @param cancel ends the running statement in the database. After an abort alone, PostgreSQL would keep the session for as long
     *     as the statement waits
     * @param abort closes the connection, for a database that does not answer
     */
    record Brakes(Runnable cancel, Runnable abort) {}

    private final NodeRuntime runtime;
    private final Executor braking;
    private final BooleanSupplier mustMakeWay;
    private final Brakes brakes;
    private volatile long stepBegan;
    private volatile int attempts; // to break off; written by one look at a time
    private volatile boolean closed;
    private volatile NodeRuntime.Scheduled timer;

    /** {@code mustMakeWay} is asked about once a second while a step is overdue. */
    TurnWatch(NodeRuntime runtime, Executor braking, BooleanSupplier mustMakeWay, Brakes brakes) {
        this.runtime = runtime;
        this.braking = braking;
        this.mustMakeWay = mustMakeWay;
        this.brakes = brakes;
    }

    /** Begins to watch, with the first step. */
    void start() {
        beginStep();
        lookIn(PATIENCE);
    }

    void beginStep() {
        stepBegan = runtime.nanoTime();
    }

    /** Whether the writer should end its turn at once. */
    boolean isBrokenOff() {
        return attempts > 0;
    }

    private void lookIn(Duration delay) {
        timer = runtime.schedule(delay, this::look);
    }

    private void look() {
        if (closed) {
            return;
        }
        boolean isOverdue = runtime.nanoTime() - stepBegan >= PATIENCE.toNanos();
        if (isBrokenOff() || (isOverdue && mustMakeWay.getAsBoolean())) {
            braking.execute(this::breakOff);
        } else {
            lookIn(INTERVAL);
        }
    }

    private void breakOff() {
        if (!closed) {
            int attempt = attempts + 1;
            attempts = attempt;
            (attempt <= CANCELLATIONS ? brakes.cancel() : brakes.abort()).run();
            lookIn(INTERVAL);
        }
    }

    /** Ends the watch. Does not block. */
    @Override
    public void close() {
        closed = true;
        if (timer != null) {
            timer.cancel();
        }
    }
}
