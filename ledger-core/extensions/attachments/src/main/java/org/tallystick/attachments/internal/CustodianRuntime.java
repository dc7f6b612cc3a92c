package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * The attachment subsystem's view of the node runtime, which closes before the node does. Thread-safe.
 *
 * <p>Futures in this package complete on {@link #workers()}, so each step may access the disk. No step waits for another
 * thread. After {@link #close()}, no task starts: in-flight work is abandoned, and only the application's requests are failed.
 */
final class CustodianRuntime {

    private final NodeRuntime runtime;
    private final Executor workers;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final Set<Thread> activeThreads = new HashSet<>(); // guarded by this, as are the requests
    private final Set<CompletableFuture<?>> requests = new LinkedHashSet<>();
    private volatile boolean closed; // written under this

    CustodianRuntime(NodeRuntime runtime) {
        this.runtime = runtime;
        this.workers = newPool("workers");
    }

    long nanoTime() {
        return runtime.nanoTime();
    }

    long shiftMillis() {
        return runtime.shiftMillis();
    }

    boolean isIdle() {
        return runtime.isIdle();
    }

    RandomGenerator random() {
        return runtime.random();
    }

    /** Returns the worker pool. A blocking task delays the others by only a few milliseconds. */
    Executor workers() {
        return workers;
    }

    /** Creates an additional pool like {@link #workers()}. */
    Executor newPool(String name) {
        return whileOpen(runtime.callbacks("attachments-" + name));
    }

    Executor newThread(String name) {
        return whileOpen(runtime.serial("attachments-" + name));
    }

    /** Returns the executor for CPU-bound tasks. */
    Executor cpuExecutor() {
        return whileOpen(runtime.parallel());
    }

    private Executor whileOpen(Executor executor) {
        return task -> {
            if (!closed) {
                executor.execute(() -> runWhileOpen(task));
            }
        };
    }

    private void runWhileOpen(Runnable task) {
        if (enter()) {
            try {
                task.run();
            } finally {
                leave();
            }
        }
    }

    private synchronized boolean enter() {
        if (!closed) {
            activeThreads.add(Thread.currentThread());
        }
        return !closed;
    }

    private synchronized void leave() {
        activeThreads.remove(Thread.currentThread());
        if (closed && activeThreads.isEmpty()) {
            drained.complete(null);
        }
    }

    /** Schedules a short, non-blocking task. */
    Scheduler.Scheduled schedule(Duration delay, Runnable task) {
        return runtime.schedule(delay, () -> runWhileOpen(task));
    }

    /** Schedules a task that can be deferred while the ledger is idle; see {@link NodeRuntime#scheduleRoutine}. */
    Scheduler.Scheduled scheduleRoutine(Duration delay, Runnable task) {
        return runtime.scheduleRoutine(delay, () -> runWhileOpen(task));
    }

    /** Completes on a worker after a delay, or immediately if the delay is not positive. */
    CompletableFuture<Void> delay(Duration time) {
        if (time.isNegative() || time.isZero()) {
            return IoFutures.done();
        }
        CompletableFuture<Void> over = new CompletableFuture<>();
        schedule(time, () -> workers.execute(() -> over.complete(null)));
        return over;
    }

    /** Transfers a future's completion to a worker thread. */
    <T> CompletableFuture<T> onWorker(CompletableFuture<T> elsewhere) {
        return elsewhere.whenCompleteAsync((value, failure) -> {}, workers);
    }

    /** Starts an application request on this thread. It fails with {@link LedgerClosedException} when the runtime closes. */
    <T> CompletableFuture<T> request(IoFutures.AsyncOperation<T> work) {
        CompletableFuture<T> response = new CompletableFuture<>();
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedFuture(new LedgerClosedException());
            }
            requests.add(response);
        }
        IoFutures.start(work).whenComplete((value, failure) -> {
            synchronized (this) {
                requests.remove(response);
            }
            IoFutures.settle(response, value, failure);
        });
        return response;
    }

    /** Starts a {@link #request} and waits for it. Call only from application threads, in the blocking API methods. */
    <T> T await(IoFutures.AsyncOperation<T> work) throws IOException {
        try {
            return request(work).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException("interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        }
    }

    /** Cancellation point for long tasks. */
    void requireOpen() {
        if (closed) {
            throw new LedgerClosedException();
        }
    }

    /** Waits for running tasks, so that no file is written afterwards. Interrupts them after a timeout. */
    void close() {
        List<CompletableFuture<?>> unanswered;
        synchronized (this) {
            closed = true;
            unanswered = List.copyOf(requests);
            leave(); // an application listener may close the node from one of these tasks
        }
        unanswered.forEach(response -> response.completeExceptionally(new LedgerClosedException()));
        if (!drained.isDone()) {
            runtime.schedule(SystemRuntime.DRAIN_TIMEOUT, this::interruptTasks);
            runtime.schedule(
                    SystemRuntime.DRAIN_TIMEOUT.plus(SystemRuntime.INTERRUPT_TIMEOUT), () -> drained.complete(null));
            drained.join();
        }
    }

    private synchronized void interruptTasks() {
        activeThreads.forEach(Thread::interrupt);
    }
}
