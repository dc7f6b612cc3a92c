package org.tallystick.node.internal.tenant;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.SafeText;

/**
 * The threads with which a host opens, closes and moves tenants. They stand outside the tenants' budget, so a host can close a
 * tenant that has used it up. Idle ones end within seconds. Safe for use by several threads.
 */
public final class UpkeepThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UpkeepThreads.class);
    private static final long IDLE_SECONDS = 2;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(2);

    private final Queue<ExecutorService> pools = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    /** An executor for tasks that block. Callers bound what waits in it; a task that comes after {@link #close} is dropped. */
    public Executor pool(String name, int size) {
        return newPool(name, size);
    }

    /** The same for tasks of which some may hang. */
    public StretchingPool stretchingPool(String name, int size) {
        return new StretchingPool(newPool(name, size));
    }

    private ThreadPoolExecutor newPool(String name, int size) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size,
                size,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                factory(name),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        pools.add(pool);
        return pool;
    }

    /** Runs a task again and again on a thread of its own, also after it has thrown. */
    @SuppressWarnings("FutureReturnValueIgnored") // it ends only with its pool
    public void repeat(Duration pause, Runnable task) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, factory("upkeep"));
        pools.add(timer);
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                LOG.warn("a round of the host's upkeep has failed", SafeText.thrown(e));
            }
        };
        timer.scheduleWithFixedDelay(guarded, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private ThreadFactory factory(String name) {
        return body -> {
            threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
            Thread thread = new Thread(body, "tallystick-host/" + name);
            thread.setDaemon(true);
            threads.add(thread);
            return thread;
        };
    }

    /** Runs the tasks that were handed over, and returns when the threads are gone, or after two minutes. */
    @Override
    public void close() {
        pools.forEach(ExecutorService::shutdown);
        if (!SystemRuntime.joinAll(List.copyOf(threads), CLOSE_TIMEOUT)) {
            LOG.error("a tenant neither opens nor closes");
        }
    }
}
