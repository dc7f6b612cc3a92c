package org.tallystick.internal.attachment;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.model.AccountId;

/**
 * Deposits that wait, in one queue for each responsible organisation. A deposit waits for that organisation's holders, so each queue
 * has its own workers. Within a queue the senders take turns. Thread-safe.
 */
final class DepositQueues {
    private static final int MAX_WAITING = 20_000;
    private static final int WORKERS = 4;

    private static final class Lane {
        final RoundRobinQueue<AccountId, Runnable> waiting = new RoundRobinQueue<>(MAX_WAITING);
        int workers;
    }

    private final Supplier<Executor> newThread;
    private final Map<String, Lane> lanes = new HashMap<>(); // those with workers; guarded by this, as what follows
    private final Deque<Executor> idleThreads = new ArrayDeque<>();
    private boolean closed;

    /** A thread is made when all are busy, and is used again. */
    DepositQueues(Supplier<Executor> newThread) {
        this.newThread = newThread;
    }

    /** Queues a task that does not throw; false if the sender has no room. After {@link #close} the caller runs the task. */
    boolean offer(String organisation, AccountId sender, Runnable task) {
        synchronized (this) {
            if (!closed) {
                Lane lane = lanes.computeIfAbsent(organisation, unused -> new Lane());
                boolean isQueued = lane.waiting.offer(sender, task);
                if (isQueued && lane.workers < WORKERS) {
                    Executor thread = idleThreads.isEmpty() ? newThread.get() : idleThreads.pop();
                    thread.execute(() -> work(organisation, lane, thread));
                    lane.workers++;
                }
                return isQueued;
            }
        }
        task.run();
        return true;
    }

    private void work(String organisation, Lane lane, Executor thread) {
        Optional<Runnable> task = next(organisation, lane, thread);
        while (task.isPresent()) {
            task.get().run();
            task = next(organisation, lane, thread);
        }
    }

    /** Empty ends the worker. */
    private synchronized Optional<Runnable> next(String organisation, Lane lane, Executor thread) {
        Optional<Runnable> task = lane.waiting.poll();
        if (task.isEmpty()) {
            idleThreads.push(thread);
            lane.workers--;
            if (lane.workers == 0) {
                lanes.remove(organisation);
            }
        }
        return task;
    }

    /** Runs the waiting tasks on this thread; they must fail at once by now. Does not wait for those under way. */
    void close() {
        List<Lane> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(lanes.values());
        }
        for (Lane lane : open) {
            for (Optional<Runnable> task = lane.waiting.poll(); task.isPresent(); task = lane.waiting.poll()) {
                task.get().run();
            }
        }
    }
}
