package org.tallystick.internal.runtime;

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

    /** Remembers a queued completion that has a waiter, and forgets the oldest ones that no longer do. */
    synchronized void add(Completion completion) {
        while (!awaited.isEmpty() && awaited.element().waiter(true) == null) {
            awaited.remove();
        }
        awaited.add(completion);
    }

    /**
     * Moves the completions whose requesters are running. One that a thread merely joins moves only if the executor has no thread
     * left, since that thread may rely on earlier callbacks having run.
     */
    void moveAwaited(boolean isSaturated) {
        List<Completion> moving = new ArrayList<>();
        synchronized (this) {
            awaited.removeIf(completion -> completion.waiter(true) == null
                    || (completion.waiter(isSaturated) != null && moving.add(completion)));
        }
        moving.forEach(this::move);
    }

    /** Runs a completion in the pool of its waiter; false if it has none. */
    boolean move(Completion completion) {
        Requester waiter = completion.waiter(true);
        if (waiter != null) {
            String suffix = "-" + waiter.kind.name().toLowerCase(Locale.ROOT) + waiter.depth;
            pools.computeIfAbsent(suffix, name -> newPool.apply(name, this)).execute(() -> completion.runFor(waiter));
        }
        return waiter != null;
    }
}
