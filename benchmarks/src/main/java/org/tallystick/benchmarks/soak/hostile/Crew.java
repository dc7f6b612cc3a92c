package org.tallystick.benchmarks.soak.hostile;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Threads that work until they are closed. A fault in one fails the soak, so that no attack or check can drop out unnoticed. */
final class Crew implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    private final AtomicLong cpuNanos = new AtomicLong();

    interface Work {
        void run() throws Exception;
    }

    void start(String name, Work work) {
        Thread thread = new Thread(() -> run(work), name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, thrown) -> fault.compareAndSet(null, thrown));
        threads.add(thread);
        thread.start();
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (Exception e) {
            fault.compareAndSet(null, e);
        }
        cpuNanos.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    boolean isOn() {
        return closed.getCount() > 0;
    }

    /** Waits until a time of {@link System#nanoTime}, or until the crew is closed. */
    void pauseUntil(long nanoTime) throws InterruptedException {
        closed.await(nanoTime - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** The processor time of the threads that have ended. */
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
        Throwable first = fault.getAndSet(null);
        if (first != null) {
            throw new IllegalStateException("a thread of the soak failed: " + first, first);
        }
    }
}
