package org.tallystick.projection;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A FIFO scheduler that limits concurrent projection writers on one database, so that hundreds of tenants need few connections
 * and a hung database ties up few threads. Thread-safe.
 *
 * <p>A writer with an overdue step must yield to waiting writers, and writers whose last attempt failed get only half of the
 * slots. A blocked step is indistinguishable from copying a large state, so two overdue writers may continue.
 */
final class WriterScheduler {
    /** The maximum number of concurrent writers. */
    static final int MAX_WRITERS = 8;

    /** A writer whose last attempt failed waits while this many failed or overdue writers are active. */
    static final int MAX_DEGRADED_WRITERS = 4;

    /** The maximum number of overdue writers that need not yield. */
    static final int MAX_LONG_RUNNING = 2;

    private final Set<Runnable> writing = new HashSet<>(); // guarded by this, as are the fields below
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private final Set<Runnable> degraded = new HashSet<>(); // active or waiting writers that have failed or are overdue
    private final Set<Runnable> longRunning = new HashSet<>();

    /**
     * Requests a slot, which is held until {@link #release}.
     *
     * @param writer identifies the writer and runs when the slot is granted; must only hand work to another thread
     * @param hasFailed whether its last attempt failed or was preempted
     */
    void request(Runnable writer, boolean hasFailed) {
        synchronized (this) {
            waiting.add(writer);
            if (hasFailed) {
                degraded.add(writer);
            }
        }
        startNext();
    }

    /** Releases a writer's slot or cancels its request. Idempotent. */
    void release(Runnable writer) {
        synchronized (this) {
            waiting.remove(writer);
            writing.remove(writer);
            degraded.remove(writer);
            longRunning.remove(writer);
        }
        startNext();
    }

    /** Whether a waiting writer could use this writer's slot. */
    synchronized boolean isContended(Runnable writer) {
        return degraded.contains(writer) ? !waiting.isEmpty() : next().isPresent();
    }

    /** Marks a writer as overdue, and returns whether it must be preempted. May be called repeatedly. */
    synchronized boolean mustYield(Runnable overdue) {
        if (!writing.contains(overdue)) {
            return false;
        }
        degraded.add(overdue);
        if (longRunning.size() < MAX_LONG_RUNNING) {
            longRunning.add(overdue);
        }
        return !longRunning.contains(overdue) && !waiting.isEmpty();
    }

    private Optional<Runnable> next() {
        boolean admitsFailed = writing.stream().filter(degraded::contains).count() < MAX_DEGRADED_WRITERS;
        return waiting.stream()
                .filter(writer -> admitsFailed || !degraded.contains(writer))
                .findFirst();
    }

    private void startNext() {
        Optional<Runnable> next;
        synchronized (this) {
            next = writing.size() < MAX_WRITERS ? next() : Optional.empty();
            next.ifPresent(waiting::remove);
            next.ifPresent(writing::add);
        }
        next.ifPresent(Runnable::run);
    }
}
