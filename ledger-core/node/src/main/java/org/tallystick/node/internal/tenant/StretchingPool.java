package org.tallystick.node.internal.tenant;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

/** Threads for tasks that may hang. One that has run for long no longer counts, so it keeps no other waiting. For any thread. */
public final class StretchingPool implements Executor {
    /** After this time a task gets a thread of its own. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    /** The most threads beyond the usual number. On a machine that is only slow, more would make it slower. */
    private static final int MAX_FURTHER = 64;

    private final ThreadPoolExecutor pool;
    private final int size;
    private final Map<Thread, Long> runningSince = new ConcurrentHashMap<>();

    StretchingPool(ThreadPoolExecutor pool) {
        this.pool = pool;
        this.size = pool.getCorePoolSize();
        pool.setMaximumPoolSize(size + MAX_FURTHER);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(() -> {
            runningSince.put(Thread.currentThread(), System.nanoTime());
            try {
                task.run();
            } finally {
                runningSince.remove(Thread.currentThread());
            }
        });
    }

    /** Fits the number of threads to the tasks that hang. Call it every few seconds. */
    public void stretch(long nowNanos) {
        long hanging = runningSince.values().stream()
                .filter(since -> nowNanos - since >= PATIENCE.toNanos())
                .count();
        pool.setCorePoolSize(size + (int) Math.min(hanging, MAX_FURTHER));
    }
}
