package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.api.LedgerBusyException;

/** Waits for what happens at other nodes. */
public final class Patience {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private Patience() {}

    /**
     * Blocks until a condition holds.
     *
     * @throws LedgerBusyException after three minutes, or if the thread is interrupted
     */
    public static void await(String what, BooleanSupplier condition) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - began > LIMIT.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new LedgerBusyException("waited in vain for " + what);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
