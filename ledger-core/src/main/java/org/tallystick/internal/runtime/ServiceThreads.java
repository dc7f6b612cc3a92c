package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.LedgerException;

/** Gives each task a thread, so that one that blocks holds up neither the node nor another task. For any thread. */
public final class ServiceThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceThreads.class);

    private final List<Thread> threads = new ArrayList<>();
    private final List<Semaphore> bells = new ArrayList<>();
    private final Duration poll;
    private volatile boolean closed;

    /** Makes the threads. Each attempts a step after {@code poll}, and at once when any task has taken one. */
    public ServiceThreads(String service, List<ServiceTask> tasks, Duration poll) {
        this.poll = poll;
        for (ServiceTask task : tasks) {
            Semaphore bell = new Semaphore(0);
            Thread thread = new Thread(() -> run(task, bell), "tallystick-" + service + "-" + threads.size());
            thread.setDaemon(true);
            bells.add(bell);
            threads.add(thread);
        }
    }

    public void start() {
        threads.forEach(Thread::start);
    }

    /** Has all tasks attempt a step. */
    public void wake() {
        bells.stream().filter(bell -> bell.availablePermits() == 0).forEach(Semaphore::release);
    }

    private void run(ServiceTask task, Semaphore bell) {
        while (!closed) {
            try {
                if (attempt(task)) {
                    wake();
                }
                if (!closed && bell.tryAcquire(poll.toMillis(), TimeUnit.MILLISECONDS)) {
                    bell.drainPermits();
                }
            } catch (InterruptedException e) {
                LOG.debug("a task was interrupted; it ends if it is closed", e);
            }
        }
    }

    private static boolean attempt(ServiceTask task) throws InterruptedException {
        try {
            return task.attempt();
        } catch (LedgerException e) {
            LOG.debug("the node does not tell its time now", e);
            return false;
        }
    }

    /** Interrupts the threads, and waits for them. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        if (!SystemRuntime.joinAll(threads, SystemRuntime.INTERRUPTED)) {
            LOG.warn("a task of a service ignores its interrupt; its thread ends when it returns");
        }
    }
}
