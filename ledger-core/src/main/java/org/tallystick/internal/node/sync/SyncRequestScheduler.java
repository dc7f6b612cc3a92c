package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.CapacityPool;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Fair, rate-limited scheduler for peer requests on one thread. After a five-second burst, it serves for at most a quarter of
 * the time. A peer whose last response took long is deprioritised, so throttling affects the peers that cause it. At most three
 * requests per peer are accepted; further ones are dropped. Thread-safe.
 */
final class SyncRequestScheduler {
    private static final int MAX_PER_PEER = 3;
    private static final int ELAPSED_PER_SERVED = 4;
    private static final long BURST_NANOS = Duration.ofSeconds(5).toNanos();

    /** A single disk stall must not throttle for so long that all requests time out. */
    private static final long MAX_DEBT_NANOS = Duration.ofMillis(500).toNanos();

    /** A token is a nanosecond of serving. */
    private static final RateLimit SERVING_LIMIT = RateLimit.of(1, Duration.ofNanos(ELAPSED_PER_SERVED))
            .withBurst(BURST_NANOS)
            .withMaxDebt(MAX_DEBT_NANOS);

    private record Waiting(NodeId peer, long since, Runnable handler) {}

    private final NodeRuntime runtime;
    private final Executor thread;

    // All guarded by this.
    private final List<Waiting> waiting = new ArrayList<>(); // in arrival order
    private final CapacityPool<NodeId> slots = CapacityPool.perOwner(MAX_PER_PEER);
    // removed once it has passed and the peer has no request
    private final Map<NodeId, Long> eligibleAt = new HashMap<>();
    private final RateLimiter servingTime = new RateLimiter(SERVING_LIMIT);
    private boolean throttled;

    /** @param thread a serial executor */
    SyncRequestScheduler(NodeRuntime runtime, Executor thread) {
        this.runtime = runtime;
        this.thread = thread;
    }

    /** Enqueues a request. */
    void add(NodeId peer, Runnable handler) {
        synchronized (this) {
            if (!slots.tryAcquire(peer)) {
                return;
            }
            waiting.add(new Waiting(peer, runtime.nanoTime(), handler));
        }
        thread.execute(this::serveNext);
    }

    /** Drops a disconnected peer's queued requests. Otherwise peers that reconnect under new keys would fill the queue. */
    synchronized void disconnected(NodeId peer) {
        int before = waiting.size();
        waiting.removeIf(request -> request.peer().equals(peer));
        slots.release(peer, before - waiting.size());
    }

    private void serveNext() {
        long start = runtime.nanoTime();
        takeNext(start).ifPresent(request -> {
            try {
                request.handler().run();
            } finally {
                charge(request.peer(), start, runtime.nanoTime());
            }
        });
    }

    private synchronized Optional<Waiting> takeNext(long now) {
        if (throttled || waiting.isEmpty()) {
            return Optional.empty();
        }
        long delayNanos = servingTime.delayNanos(now);
        if (delayNanos > 0) {
            throttled = true;
            runtime.schedule(Duration.ofNanos(delayNanos), this::resume);
            return Optional.empty();
        }
        Optional<Waiting> next =
                waiting.stream().min(Comparator.comparingLong(request -> nanosUntilEligible(request, now)));
        next.ifPresent(waiting::remove);
        return next;
    }

    /** Negative if the request is eligible. It is never eligible before its arrival, so newer requests cannot starve it. */
    private long nanosUntilEligible(Waiting request, long now) {
        return Math.max(request.since() - now, eligibleAt.getOrDefault(request.peer(), request.since()) - now);
    }

    /** Defers the peer until every waiting peer could have had an equally long response. */
    private synchronized void charge(NodeId peer, long start, long end) {
        long spent = end - start;
        servingTime.acquire(spent, start);
        if (spent > 0) {
            long turn = end + Math.min(spent, MAX_DEBT_NANOS) * ELAPSED_PER_SERVED * slots.owners();
            eligibleAt.merge(peer, turn, (earlier, later) -> later - earlier > 0 ? later : earlier);
        }
        slots.release(peer, 1);
        eligibleAt.entrySet().removeIf(turn -> turn.getValue() - end <= 0 && slots.heldBy(turn.getKey()) == 0);
    }

    private void resume() {
        int requests;
        synchronized (this) {
            throttled = false;
            requests = waiting.size();
        }
        for (int i = 0; i < requests; i++) {
            thread.execute(this::serveNext);
        }
    }
}
