package org.tallystick.application.internal;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.tallystick.model.AccountId;
import org.tallystick.support.CapacityPool;

/**
 * Executor with a per-caller concurrency limit, so that one key cannot occupy all workers. Excess tasks queue behind the same
 * key's earlier tasks. The gateway limits each client's in-flight calls, which bounds these queues. Thread-safe.
 */
final class PerCallerExecutor {

    private final ExecutorService workers;
    private final CapacityPool<AccountId> running; // guarded by this
    private final Map<AccountId, Queue<Runnable>> waiting = new HashMap<>(); // guarded by this; no queue is empty

    PerCallerExecutor(ExecutorService workers, int maxPerCaller) {
        this.workers = workers;
        this.running = CapacityPool.perOwner(maxPerCaller);
    }

    /**
     * Runs a task, or queues it behind the caller's other tasks. The task must not throw.
     *
     * @throws RejectedExecutionException if the worker pool rejects the task
     */
    synchronized void execute(AccountId caller, Runnable task) {
        if (!running.hasCapacityFor(caller)) {
            waiting.computeIfAbsent(caller, unused -> new ArrayDeque<>()).add(task);
            return;
        }
        workers.execute(() -> work(caller, task));
        running.acquire(caller, 1);
    }

    /** A caller's next task is requeued behind other callers' tasks. It stays on this worker only if the pool rejects it. */
    private void work(AccountId caller, Runnable first) {
        Optional<Runnable> task = Optional.of(first);
        while (task.isPresent()) {
            task.get().run();
            task = next(caller).filter(queued -> !requeue(caller, queued));
        }
    }

    private boolean requeue(AccountId caller, Runnable task) {
        try {
            workers.execute(() -> work(caller, task));
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    private synchronized Optional<Runnable> next(AccountId caller) {
        if (workers.isShutdown()) {
            waiting.remove(caller);
        }
        Queue<Runnable> tasks = waiting.get(caller);
        if (tasks == null) {
            running.release(caller, 1);
            return Optional.empty();
        }
        Runnable task = tasks.remove();
        if (tasks.isEmpty()) {
            waiting.remove(caller);
        }
        return Optional.of(task);
    }
}
