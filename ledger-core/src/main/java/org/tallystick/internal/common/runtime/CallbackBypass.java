package org.tallystick.internal.common.runtime;

import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Keeps a callback executor from waiting for itself. While its callbacks block, a queued {@link Completion} that someone may be
 * waiting for moves to another pool, which is created on demand. Thread-safe.
 *
 * <p>Invariant: a completion moves to a pool that its waiter does not run in, and whose tasks wait only for deeper pools. So the
 * deepest pool always drains, and then all others. While no callback blocks, nothing moves and the order is that of submission.
 *
 * <p>The request of a callback that has returned has no known waiter, yet blocked callbacks may depend on it, as through a
 * semaphore. The same holds for any request made while many are blocked. Such completions share one further pool, which has no
 * deeper one.
 */
final class CallbackBypass {
    private final BiFunction<String, CallbackBypass, Executor> newPool;
    private final Map<String, Executor> pools = new ConcurrentHashMap<>();

    @SuppressWarnings("JdkObsolete") // as in TaskQueue
    private final Queue<Completion> awaited = new LinkedList<>(); // guarded by this

    /** @param newPool creates a callback executor, given the suffix of its name */
    CallbackBypass(BiFunction<String, CallbackBypass, Executor> newPool) {
        this.newPool = newPool;
    }

    /** Remembers a queued completion that may be awaited, and forgets the oldest ones that have started. */
    synchronized void add(Completion completion) {
        while (!awaited.isEmpty() && !awaited.element().mayBeAwaited()) {
            awaited.remove();
        }
        awaited.add(completion);
    }

    /**
     * Moves the completions whose requesters are running. The others move only if the executor has no thread left, since a
     * thread that joins one may rely on earlier callbacks having run.
     */
    void moveAwaited(boolean isSaturated) {
        List<Completion> moving = new ArrayList<>();
        synchronized (this) {
            awaited.removeIf(completion -> !completion.mayBeAwaited()
                    || ((isSaturated || completion.waiter(false) != null) && moving.add(completion)));
        }
        moving.forEach(this::move);
    }

    /** Runs a completion in the pool of its waiter; false if nobody can be waiting for it. */
    boolean move(Completion completion) {
        if (!completion.mayBeAwaited()) {
            return false;
        }
        Requester waiter = completion.waiter(true);
        String suffix =
                waiter == null ? "-follow-ups" : "-" + waiter.kind.name().toLowerCase(Locale.ROOT) + waiter.depth;
        pools.computeIfAbsent(suffix, name -> newPool.apply(name, this)).execute(() -> completion.runFor(waiter));
        return true;
    }
}
