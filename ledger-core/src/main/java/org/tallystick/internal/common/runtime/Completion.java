package org.tallystick.internal.common.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The task that completes one future on a callback executor, and so runs the future's callbacks. It knows who may be waiting
 * for it, so that the {@link CallbackBypass} can run it ahead of blocked callbacks. Runs once, however often it is queued.
 * Thread-safe.
 */
public final class Completion implements Runnable {
    private final Executor callbacks;
    private Requester requester; // guarded by this, like the following fields; may be null
    private Requester joiner; // null unless a thread has waited for the future
    private Runnable action; // null until it is queued, and once it has started
    private boolean hasStarted;

    /** Creates it on the thread that asks for the future. */
    public Completion(Executor callbacks) {
        this(callbacks, requesterOf(callbacks));
    }

    /** Blocked callbacks may be waiting for any thread, so once many are blocked, every new request counts as theirs. */
    private static Requester requesterOf(Executor callbacks) {
        Requester caller = Requester.current();
        return caller == null && callbacks instanceof CallbackThreads threads && threads.isCongested()
                ? Requester.UNKNOWN
                : caller;
    }

    private Completion(Executor callbacks, Requester requester) {
        this.callbacks = callbacks;
        this.requester = requester;
    }

    /** Returns an executor for steps of the ledger's own work: they run after the queued callbacks, or past them if those block. */
    public static Executor forLedgerSteps(Executor callbacks) {
        return step -> new Completion(callbacks, Requester.LEDGER).submit(step);
    }

    /** Like {@link #forLedgerSteps}, for a few background tasks that run code of the application. */
    public static Executor forBackgroundTasks(Executor callbacks) {
        return task -> new Completion(callbacks, Requester.SERVICE).submit(task);
    }

    /** Starts work of the ledger, and returns a future that completes with its result in a task of its own on a callback thread. */
    public static <T> CompletableFuture<T> handOver(Executor callbacks, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result = Requester.asLedger(work);
        if (result.isDone() || Requester.isLedger()) {
            return result;
        }
        Completion completion = new Completion(callbacks);
        CompletableFuture<T> future = completion.newFuture();
        var unused = result.whenComplete((value, failure) -> {
            try {
                completion.complete(future, value, failure);
            } catch (OutOfMemoryError e) {
                settle(future, value, failure); // nothing else would
            }
        });
        return future;
    }

    /** Creates the future. It reports the threads that wait for it, or for a future derived from it. */
    public <T> CompletableFuture<T> newFuture() {
        return new ObservedFuture<>();
    }

    /** Queues the completion of the future. */
    public <T> void complete(CompletableFuture<T> future, T value, Throwable failure) {
        submit(() -> settle(future, value, failure));
    }

    private static <T> void settle(CompletableFuture<T> future, T value, Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Queues an action that completes the future. Only the first one runs. */
    public void submit(Runnable completing) {
        synchronized (this) {
            if (action == null && !hasStarted) {
                action = completing;
            }
        }
        callbacks.execute(this);
    }

    @Override
    public void run() {
        runFor(waiter(false));
    }

    /** @param waiter who may be waiting for it; null if nobody */
    void runFor(Requester waiter) {
        Runnable claimed;
        synchronized (this) {
            claimed = action;
            action = null;
            requester = null;
            joiner = null;
            hasStarted = true;
        }
        if (claimed != null) {
            Requester.runCallback(claimed, waiter);
        }
    }

    /** Returns who may be waiting for it, the more deeply nested if there are two; null if nobody, or if it has started. */
    synchronized Requester waiter(boolean includingJoiner) {
        Requester running = Requester.running(requester);
        return includingJoiner && isDeeper(joiner, running) ? joiner : running;
    }

    /** Returns whether it has not started, and has a joiner or a requester, even one that has ended. */
    synchronized boolean mayBeAwaited() {
        return requester != null || joiner != null;
    }

    private static boolean isDeeper(Requester candidate, Requester other) {
        return candidate != null && (other == null || candidate.depth > other.depth);
    }

    private void onWait() {
        Requester waiting = Requester.ofWaitingThread();
        synchronized (this) {
            if (hasStarted || !isDeeper(waiting, joiner)) {
                return;
            }
            joiner = waiting;
            if (action == null) {
                return;
            }
        }
        if (callbacks instanceof CallbackThreads threads) {
            threads.onAwaited(this);
        }
    }

    private final class ObservedFuture<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new ObservedFuture<>();
        }

        @Override
        public T join() {
            beforeWaiting();
            return super.join();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            beforeWaiting();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            beforeWaiting();
            return super.get(timeout, unit);
        }

        private void beforeWaiting() {
            if (!isDone()) {
                onWait();
            }
        }
    }
}
