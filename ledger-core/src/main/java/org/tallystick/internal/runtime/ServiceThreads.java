package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;

/** Runs each background task on its own executor, so that a blocked task delays neither the node nor other tasks. Thread-safe. */
public final class ServiceThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceThreads.class);

    private final NodeRuntime runtime;
    private final List<Runner> runners = new ArrayList<>();
    private final Duration poll;
    private volatile boolean closed;

    /**
     * Creates the runners without starting them. Each task attempts a step every {@code poll}, less often on an idle ledger,
     * and immediately after any task has made progress.
     *
     * @param runtimes the ledger's {@code LedgerOperations.newRuntime}
     */
    public ServiceThreads(
            BiFunction<String, Duration, NodeRuntime> runtimes,
            String service,
            List<ServiceTask> tasks,
            Duration poll) {
        this.runtime = runtimes.apply("tallystick-" + service, Duration.ZERO);
        this.poll = poll;
        for (ServiceTask task : tasks) {
            runners.add(new Runner(task, runtime.serial("task-" + runners.size())));
        }
    }

    public void start() {
        wake();
    }

    /** Triggers an attempt of every task. */
    public void wake() {
        runners.forEach(Runner::wake);
    }

    private final class Runner {
        private final ServiceTask task;
        private final Executor thread;
        private final AtomicBoolean woken = new AtomicBoolean();
        private NodeRuntime.Scheduled nextPoll = () -> {}; // on the thread

        Runner(ServiceTask task, Executor thread) {
            this.task = task;
            this.thread = thread;
        }

        void wake() {
            if (woken.compareAndSet(false, true)) {
                thread.execute(this::attempt);
            }
        }

        private void attempt() {
            woken.set(false);
            nextPoll.cancel();
            try {
                if (!closed && task.attempt()) {
                    ServiceThreads.this.wake();
                }
            } catch (InterruptedException e) {
                LOG.debug("a task was interrupted; it ends if it is closed", e);
            } catch (LedgerException e) {
                LOG.debug("the node's time is currently unavailable", e);
            } finally {
                nextPoll = runtime.scheduleRoutine(poll, this::wake);
            }
        }
    }

    /** Interrupts the tasks, and waits for them. */
    @Override
    public void close() {
        closed = true;
        runtime.close();
    }
}
