package org.tallystick.node.internal.tenant;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.SafeText;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.LogScope;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/**
 * Executors with which a host opens, closes and migrates tenants. They are outside the tenants' thread budget, so a host can
 * close a tenant that has exhausted it. Idle threads exit within seconds. Thread-safe.
 */
public final class HostExecutors implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(HostExecutors.class);
    private static final long IDLE_SECONDS = 2;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(2);

    private final Queue<ExecutorService> pools = new ConcurrentLinkedQueue<>();
    private final Queue<BackgroundTask> tasks = new ConcurrentLinkedQueue<>();
    private final LogScope logScope = SystemRuntime.newLogScope(Map.of());
    private final TaskWarnings warnings = new TaskWarnings();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    /** Returns an executor for blocking tasks. Callers must bound its queue; tasks submitted after {@link #close} are dropped. */
    public Executor pool(String name, int size) {
        return newPool(name, size);
    }

    /** Returns an executor for tasks that may hang. */
    public ElasticThreadPool elasticPool(String name, int size) {
        return new ElasticThreadPool(newPool(name, size));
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

    /** Creates a background task with a dedicated thread. It is idle until started, and ends with {@link #close}. */
    public BackgroundTask newTask(String name, RetryPolicy policy, Callable<Duration> round) {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, factory(name));
        thread.setRemoveOnCancelPolicy(true);
        pools.add(thread);
        BackgroundTask task = BackgroundTask.builder(
                        policy.withSanitizer(SafeText::thrown), Scheduler.of(thread), thread)
                .reportTo(warnings)
                .build(round);
        tasks.add(task);
        return task;
    }

    /** Returns the collector of the host's background failures. */
    public TaskWarnings warnings() {
        return warnings;
    }

    /** Returns the log scope of these threads. The host reports its counts. */
    public LogScope logScope() {
        return logScope;
    }

    private ThreadFactory factory(String name) {
        return body -> {
            threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
            Thread thread = new Thread(() -> logScope.run(body), "tallystick-host/" + name);
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler(this::onUncaught);
            threads.add(thread);
            return thread;
        };
    }

    private void onUncaught(Thread thread, Throwable failure) {
        warnings.uncaughtException(thread, failure);
        LOG.in(logScope).error("a task failed on {}", thread.getName(), SafeText.thrown(failure));
    }

    /** Completes submitted tasks, and waits up to two minutes for the threads to exit. */
    @Override
    public void close() {
        tasks.forEach(BackgroundTask::close);
        pools.forEach(ExecutorService::shutdown);
        if (!Threads.joinAll(List.copyOf(threads), CLOSE_TIMEOUT)) {
            LOG.error("a tenant is stuck opening or closing");
        }
    }
}
