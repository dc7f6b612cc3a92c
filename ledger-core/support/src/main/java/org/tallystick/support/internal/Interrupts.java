package org.tallystick.support.internal;

import java.nio.channels.ClosedByInterruptException;

/**
 * Shields file I/O and native code from thread interrupts. Java closes a file channel if the thread that uses it is
 * interrupted, or already has its interrupt flag set.
 */
public final class Interrupts {
    private static final int MAX_ATTEMPTS = 1000;

    private Interrupts() {}

    /** An I/O action that opens its own channels, so that it can be retried. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        /** Runs the work from the start. */
        T run() throws E;
    }

    /**
     * Runs the action on this thread with the interrupt flag cleared, retrying up to 1,000 times if an interrupt closes its
     * channel. Restores the flag afterwards if the thread was interrupted.
     */
    public static <T, E extends Exception> T shield(Work<T, E> work) throws E {
        boolean interrupted = Thread.interrupted();
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    return work.run();
                } catch (Exception e) {
                    if (!(e instanceof ClosedByInterruptException) || attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                    interrupted = true;
                    Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
