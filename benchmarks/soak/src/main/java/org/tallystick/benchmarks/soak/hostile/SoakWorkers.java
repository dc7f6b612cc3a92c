package org.tallystick.benchmarks.soak.hostile;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Worker threads that run until closed. An exception in any of them fails the soak test, so that no attack or check stops
 * unnoticed.
 */
final class SoakWorkers implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
    private final AtomicLong cpuNanos = new AtomicLong();

    interface Work {
        void run() throws Exception;
    }

    void start(String name, Work work) {
        Thread thread = new Thread(() -> run(work), name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, thrown) -> firstFailure.compareAndSet(null, thrown));
        threads.add(thread);
        thread.start();
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (Exception e) {
            firstFailure.compareAndSet(null, e);
        }
        cpuNanos.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    boolean isRunning() {
        return closed.getCount() > 0;
    }

    /** Sleeps until a {@link System#nanoTime} deadline, or until closed. */
    void pauseUntil(long nanoTime) throws InterruptedException {
        closed.await(nanoTime - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** The CPU time of the threads that have terminated. */
    double cpuSeconds() {
        return cpuNanos.get() / 1e9;
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Throwable first = firstFailure.getAndSet(null);
        if (first != null) {
            throw new IllegalStateException("a thread of the soak failed: " + first, first);
        }
    }
}
