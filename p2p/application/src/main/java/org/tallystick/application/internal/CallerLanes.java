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
 * Keeps one key from occupying all workers: beyond its share, a key's tasks wait for its own earlier ones. The gateway bounds how many
 * calls a client has under way, and so how many wait here. Safe for use by several threads.
 */
final class CallerLanes {
    private static final class Lane {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private int running;
    }

    private final ExecutorService workers;
    private final int share;
    private final Map<AccountId, Lane> lanes = new HashMap<>(); // guarded by this; only those that run something

    CallerLanes(ExecutorService workers, int share) {
        this.workers = workers;
        this.share = share;
    }

    /**
     * Runs a task, which must not throw, now or after others of its caller.
     *
     * @throws RejectedExecutionException if the workers take no more
     */
    synchronized void execute(AccountId caller, Runnable task) {
        Lane lane = lanes.getOrDefault(caller, new Lane());
        if (lane.running == share) {
            lane.waiting.add(task);
            return;
        }
        workers.execute(() -> work(caller, task));
        lane.running++;
        lanes.put(caller, lane);
    }

    /** A caller's next task queues behind those of others. Only when the workers take no more does it keep this one. */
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
        Lane lane = lanes.get(caller);
        if (!lane.waiting.isEmpty() && !workers.isShutdown()) {
            return Optional.of(lane.waiting.remove());
        }
        lane.running--;
        if (lane.running == 0) {
            lanes.remove(caller);
        }
        return Optional.empty();
    }
}
