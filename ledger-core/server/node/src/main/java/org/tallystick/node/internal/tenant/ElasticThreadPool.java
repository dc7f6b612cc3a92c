package org.tallystick.node.internal.tenant;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

/** Thread pool that grows to compensate for hung tasks, so that they do not starve other tasks. Thread-safe. */
public final class ElasticThreadPool implements Executor {
    /** Run time after which a task no longer counts towards the pool size. */
    public static final Duration STALL_THRESHOLD = Duration.ofSeconds(10);

    /** Maximum number of extra threads. On a machine that is merely slow, more would make it slower. */
    private static final int MAX_EXTRA_THREADS = 64;

    private final ThreadPoolExecutor pool;
    private final int size;
    private final Map<Thread, Long> runningSince = new ConcurrentHashMap<>();

    ElasticThreadPool(ThreadPoolExecutor pool) {
        this.pool = pool;
        this.size = pool.getCorePoolSize();
        pool.setMaximumPoolSize(size + MAX_EXTRA_THREADS);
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

    /** Adjusts the pool size to the number of hung tasks. Call it every few seconds. */
    public void resize(long nowNanos) {
        long hanging = runningSince.values().stream()
                .filter(since -> nowNanos - since >= STALL_THRESHOLD.toNanos())
                .count();
        pool.setCorePoolSize(size + (int) Math.min(hanging, MAX_EXTRA_THREADS));
    }
}
