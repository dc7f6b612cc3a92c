package org.tallystick.internal.runtime;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Charges the processor time of one thread to the queue that it serves. The thread's clock costs a system call, so it is read at
 * most once a millisecond. Only {@link #sample} is for other threads; the queue's lock orders the other calls.
 */
final class ThreadMeter {
    /** Measures nothing. */
    static final ThreadMeter NONE = new ThreadMeter(null, false);

    private static final long INTERVAL_NANOS = 1_000_000;

    private final ProcessorShares.Account account;
    private final boolean onlyComputes;
    private final Thread thread;
    private final AtomicLong charged = new AtomicLong(); // the thread's clock as far as it was charged
    private long readAt;
    private long awakeSince;
    private long awakeNanos; // since the last reading, without the present stretch
    private boolean isAwake;
    private boolean hasRested;

    private ThreadMeter(ProcessorShares.Account account, boolean onlyComputes) {
        this.account = account;
        this.onlyComputes = onlyComputes;
        this.thread = account == null ? null : Thread.currentThread();
    }

    /**
     * Begins to measure the calling thread.
     *
     * @param onlyComputes whether its tasks never block, so that the rest of their time is spent waiting for a processor
     */
    static ThreadMeter of(ProcessorShares.Account account, boolean onlyComputes) {
        if (!account.isMetered()) {
            return NONE;
        }
        ThreadMeter meter = new ThreadMeter(account, onlyComputes);
        meter.charged.set(account.timeOf(meter.thread));
        meter.readAt = SystemRuntime.now();
        return meter;
    }

    /** The thread has had work since a time. */
    void wake(long since) {
        if (account != null) {
            awakeSince = since;
            isAwake = true;
        }
    }

    /** The thread has run out of work. */
    void sleep(long now) {
        if (account != null) {
            awakeNanos += now - awakeSince;
            isAwake = false;
        }
    }

    /** The thread rests on purpose, so the next reading says nothing about the wait for a processor. */
    void discard() {
        if (account != null) {
            hasRested = true;
        }
    }

    void afterTask() {
        if (account != null && SystemRuntime.now() - readAt >= INTERVAL_NANOS) {
            read();
        }
    }

    /** Charges what the thread has used since the last reading. */
    void read() {
        if (account == null) {
            return;
        }
        long used = sample();
        readAt = SystemRuntime.now();
        if (onlyComputes && !hasRested) {
            account.noteStretch(used, awakeNanos + (isAwake ? readAt - awakeSince : 0));
        }
        awakeSince = readAt;
        awakeNanos = 0;
        hasRested = false;
    }

    /** Charges what the thread has used, also in the middle of a task; returns it, in nanoseconds. */
    long sample() {
        if (account == null) {
            return 0;
        }
        long time = account.timeOf(thread);
        long used = Math.max(0, time - charged.getAndAccumulate(time, Math::max));
        account.charge(used);
        return used;
    }
}
