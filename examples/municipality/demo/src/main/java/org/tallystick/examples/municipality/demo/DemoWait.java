package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.api.LedgerBusyException;

/** Polls for a condition on other nodes, with a timeout. */
public final class DemoWait {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private DemoWait() {}

    /**
     * Blocks until a condition holds.
     *
     * @throws LedgerBusyException after three minutes, or if the thread is interrupted
     */
    public static void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new LedgerBusyException("timed out waiting for " + what);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
