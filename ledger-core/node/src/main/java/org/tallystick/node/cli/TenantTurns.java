package org.tallystick.node.cli;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the commands that run for one tenant of a host. A command goes on when its caller is killed, so those for a tenant that hangs
 * pile up, and would otherwise take the places of all others. Safe for use by several threads.
 */
final class TenantTurns {
    private final int share;
    private final Duration patience;
    private final Map<String, Integer> running = new HashMap<>(); // guarded by this; only those that run something

    /** @param patience how long a command waits for its turn */
    TenantTurns(int share, Duration patience) {
        this.share = share;
        this.patience = patience;
    }

    /** Runs a command on this thread, or fails without having begun it. */
    <T> T run(String tenant, Callable<T> command) throws Exception {
        enter(tenant);
        try {
            return command.call();
        } finally {
            leave(tenant);
        }
    }

    private synchronized void enter(String tenant) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (running.getOrDefault(tenant, 0) >= share) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw Exit.NOT_READY.because(tenant + " is busy with " + share + " other commands; nothing was done");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        running.merge(tenant, 1, Integer::sum);
    }

    private synchronized void leave(String tenant) {
        running.compute(tenant, (unused, count) -> count == 1 ? null : count - 1);
        notifyAll();
    }
}
