package org.tallystick.internal.common.runtime;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Charges one thread's CPU time to the queue that it serves. Reading the thread's clock is a system call, so it happens at most
 * once per millisecond. Only {@link #sample} may be called from other threads; the queue's lock orders the other calls.
 */
final class ThreadMeter {
    /** Measures nothing. */
    static final ThreadMeter NONE = new ThreadMeter(null, false);

    private static final long INTERVAL_NANOS = 1_000_000;

    private final CpuFairShares.Account account;
    private final boolean isCpuBound;
    private final Thread thread;
    private final AtomicLong charged = new AtomicLong(); // thread clock reading at the last charge
    private long readAt;
    private long awakeSince;
    private long awakeNanos; // since the last reading, excluding the current interval
    private boolean isAwake;
    private boolean wasThrottled;

    private ThreadMeter(CpuFairShares.Account account, boolean isCpuBound) {
        this.account = account;
        this.isCpuBound = isCpuBound;
        this.thread = account == null ? null : Thread.currentThread();
    }

    /**
     * Starts metering the calling thread.
     *
     * @param isCpuBound whether its tasks never block, so that all non-CPU time is scheduling delay
     */
    static ThreadMeter of(CpuFairShares.Account account, boolean isCpuBound) {
        if (!account.isMetered()) {
            return NONE;
        }
        ThreadMeter meter = new ThreadMeter(account, isCpuBound);
        meter.charged.set(account.timeOf(meter.thread));
        meter.readAt = SystemRuntime.now();
        return meter;
    }

    /** Marks the thread as runnable since the given time. */
    void wake(long since) {
        if (account != null) {
            awakeSince = since;
            isAwake = true;
        }
    }

    /** Marks the thread as idle. */
    void sleep(long now) {
        if (account != null) {
            awakeNanos += now - awakeSince;
            isAwake = false;
        }
    }

    /** Marks the thread as throttled, so the next reading is not used to measure scheduling delay. */
    void discard() {
        if (account != null) {
            wasThrottled = true;
        }
    }

    void afterTask() {
        if (account != null && SystemRuntime.now() - readAt >= INTERVAL_NANOS) {
            read();
        }
    }

    /** Charges the CPU time used since the last reading. */
    void read() {
        if (account == null) {
            return;
        }
        long used = sample();
        readAt = SystemRuntime.now();
        if (isCpuBound && !wasThrottled) {
            account.recordStretch(used, awakeNanos + (isAwake ? readAt - awakeSince : 0));
        }
        awakeSince = readAt;
        awakeNanos = 0;
        wasThrottled = false;
    }

    /** Charges the CPU time used so far, even during a task, and returns it in nanoseconds. */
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
