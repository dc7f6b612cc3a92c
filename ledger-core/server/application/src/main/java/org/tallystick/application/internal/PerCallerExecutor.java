package org.tallystick.application.internal;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.tallystick.model.AccountId;

/**
 * Executor with a per-caller concurrency limit, so that one key cannot occupy all workers. Excess tasks queue behind the same
 * key's earlier tasks. The gateway limits each client's in-flight calls, which bounds these queues. Thread-safe.
 */
final class PerCallerExecutor {
    private static final class CallerQueue {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private int running;
    }

    private final ExecutorService workers;
    private final int maxPerCaller;
    private final Map<AccountId, CallerQueue> queues =
            new HashMap<>(); // guarded by this; only callers with running tasks

    PerCallerExecutor(ExecutorService workers, int maxPerCaller) {
        this.workers = workers;
        this.maxPerCaller = maxPerCaller;
    }

    /**
     * Runs a task, or queues it behind the caller's other tasks. The task must not throw.
     *
     * @throws RejectedExecutionException if the worker pool rejects the task
     */
    synchronized void execute(AccountId caller, Runnable task) {
        CallerQueue queue = queues.getOrDefault(caller, new CallerQueue());
        if (queue.running == maxPerCaller) {
            queue.waiting.add(task);
            return;
        }
        workers.execute(() -> work(caller, task));
        queue.running++;
        queues.put(caller, queue);
    }

    /** A caller's next task is requeued behind other callers' tasks. It stays on this worker only if the pool rejects it. */
    private void work(AccountId caller, Runnable first) {
        Optional<Runnable> task = Optional.of(first);
        while (task.isPresent()) {
            task.get().run();
            task = next(caller).filter(waiting -> !requeue(caller, waiting));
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
        CallerQueue queue = queues.get(caller);
        if (!queue.waiting.isEmpty() && !workers.isShutdown()) {
            return Optional.of(queue.waiting.remove());
        }
        queue.running--;
        if (queue.running == 0) {
            queues.remove(caller);
        }
        return Optional.empty();
    }
}
