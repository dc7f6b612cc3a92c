package org.tallystick.support;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Waits for the threads of a service that is closing, possibly in a shutdown hook. Thread-safe. */
@Experimental
public final class Threads {
    private static final Duration EXIT_CHECK_INTERVAL = Duration.ofMillis(100);

    private Threads() {}

    /**
     * Waits until each thread has terminated or {@linkplain #isExiting is exiting}. An interrupt does not end the wait, and is
     * restored afterwards.
     *
     * @param timeout for all threads together
     * @return false if a thread is still running
     */
    public static boolean joinAll(List<Thread> threads, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        for (Thread thread : threads) {
            long left = deadline - System.nanoTime();
            while (thread.isAlive() && left > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, Math.min(left, EXIT_CHECK_INTERVAL.toNanos()));
                } catch (InterruptedException e) {
                    interrupted = true; // closing must complete; the interrupt is restored below
                }
                left = isExiting(thread) ? 0 : deadline - System.nanoTime();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return threads.stream().noneMatch(thread -> thread.isAlive() && !isExiting(thread));
    }

    /** Returns whether a thread is in {@code System.exit}. It never returns, and waits for the shutdown hooks. */
    public static boolean isExiting(Thread thread) {
        return thread.isAlive()
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }
}
