package org.tallystick.benchmarks.soak.mixed;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Repeats an action on a thread of its own, at most once per period. A slow action delays the next one, without a burst after it. */
final class PacedTask implements AutoCloseable {
    /** An action that throws if it fails. */
    @FunctionalInterface
    interface Action {
        void run() throws IOException, InterruptedException;
    }

    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicLong successes = new AtomicLong();
    private final Thread thread;

    /** Starts after one period. Failures are reported, and do not end the task. */
    PacedTask(String name, Duration period, Action action, Consumer<String> problems) {
        thread = new Thread(() -> repeat(period, action, problems), name);
        thread.setDaemon(true);
        thread.start();
    }

    private void repeat(Duration period, Action action, Consumer<String> problems) {
        long due = System.nanoTime() + period.toNanos();
        try {
            while (!stop.await(due - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                try {
                    action.run();
                    successes.incrementAndGet();
                } catch (IOException | RuntimeException e) {
                    problems.accept(Thread.currentThread().getName() + ": " + e);
                }
                due = Math.max(due + period.toNanos(), System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    long successes() {
        return successes.get();
    }

    /** Waits for the action in progress. */
    @Override
    public void close() {
        stop.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
