package org.tallystick.application.internal;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.application.Clerk;
import org.tallystick.application.JobQueue;
import org.tallystick.support.ThrottledLogger;

/** An application's {@link JobQueue}, on threads that no handler needs. Thread-safe. */
final class ServiceJobQueue implements JobQueue {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ServiceJobQueue.class);
    private static final int THREADS = 8;
    private static final int MAX_QUEUED = 256;
    private static final int IDLE_SECONDS = 60;

    private final RunningKit kit;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_QUEUED));

    ServiceJobQueue(RunningKit kit) {
        this.kit = kit;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Call it before the first job. The owner of the factory waits for the threads after {@link #stop}. */
    void start(ThreadFactory factory) {
        threads.setThreadFactory(factory);
    }

    @Override
    public boolean offer(Consumer<Clerk> job) {
        try {
            threads.execute(() -> run(job));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void run(Consumer<Clerk> job) {
        try {
            job.accept(ServiceClerk.ofTask(kit));
        } catch (RuntimeException e) {
            if (!threads.isShutdown()) {
                LOG.warn("an application job failed", ThrottledLogger.withoutMessages(e));
            }
        }
    }

    /** Interrupts the running jobs, and drops the others. */
    void stop() {
        threads.shutdownNow();
    }
}
