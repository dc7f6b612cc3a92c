package org.tallystick.cli.internal.command;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.support.CapacityPool;

/**
 * Bulkhead that limits concurrent commands per tenant. A command continues when its caller is killed, so commands for a hung
 * tenant accumulate and would otherwise occupy all slots. Thread-safe.
 */
public final class TenantCommandBulkhead {
    private final int maxConcurrent;
    private final Duration timeout;
    private final CapacityPool<String> running; // guarded by this

    /** @param timeout the maximum wait for a permit */
    TenantCommandBulkhead(int maxConcurrent, Duration timeout) {
        this.maxConcurrent = maxConcurrent;
        this.timeout = timeout;
        this.running = CapacityPool.perOwner(maxConcurrent);
    }

    /** Runs a command on this thread, or fails without starting it. */
    public <T> T run(String tenant, Callable<T> command) throws Exception {
        acquire(tenant);
        try {
            return command.call();
        } finally {
            release(tenant);
        }
    }

    private synchronized void acquire(String tenant) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!running.tryAcquire(tenant)) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw Exit.NOT_READY.because(
                        tenant + " is busy with " + maxConcurrent + " other commands; nothing was done");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private synchronized void release(String tenant) {
        running.release(tenant, 1);
        notifyAll();
    }
}
