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

/** Gives each task an executor, so that one that blocks holds up neither the node nor another task. For any thread. */
public final class ServiceThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceThreads.class);

    private final NodeRuntime runtime;
    private final List<Runner> runners = new ArrayList<>();
    private final Duration poll;
    private volatile boolean closed;

    /**
     * Starts nothing yet. Each task attempts a step after {@code poll}, or later on an idle ledger, and at once when any task has
     * taken one.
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

    /** Has all tasks attempt a step. */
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
                LOG.debug("the node does not tell its time now", e);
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
