package org.tallystick.internal.files;

import java.nio.channels.ClosedByInterruptException;

/**
 * Shields file I/O and native code from thread interrupts. Java closes a file channel if the thread that uses it is
 * interrupted, or already has its interrupt flag set.
 */
public final class Interrupts {
    private static final int MAX_ATTEMPTS = 1000;

    private Interrupts() {}

    /** Work that opens its own channels, so that it can be repeated. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        /** Runs the work from the start. */
        T run() throws E;
    }

    /**
     * Runs the work on this thread without its interrupt flag, and repeats it when an interrupt has closed its channel, at
     * most 1,000 times. The flag is set afterwards if the thread was interrupted.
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
