package org.tallystick.attachments.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.model.NodeId;

/**
 * Per-peer request queues and throttles, so that a flooding or slow peer delays only itself. Peers that the ledger does not
 * list share one queue, because an open or hybrid network can have any number of them. Thread-safe.
 */
final class PeerQueues {

    static final int MAX_QUEUED = 64;

    /** Above this count, adding a queue evicts unused ones. The rest are bounded by the nodes that the ledger lists. */
    private static final int EVICTION_THRESHOLD = 256;

    /** Offers have a separate queue because they wait for chunks. The node is empty for unknown peers. */
    private record Source(Optional<NodeId> node, boolean offers) {}

    private final class PeerQueue {
        final TransferLimiter.Throttle throttle = limiter.newThrottle();
        final AtomicInteger waiting = new AtomicInteger();
        CompletableFuture<?> last = IoFutures.done();
        volatile boolean isDropped;
    }

    private final Predicate<NodeId> isKnown;
    private final TransferLimiter limiter;
    private final Executor threads;
    private final Map<Source, PeerQueue> queues = new HashMap<>(); // guarded by this

    PeerQueues(Predicate<NodeId> isKnown, TransferLimiter limiter, Executor threads) {
        this.isKnown = isKnown;
        this.limiter = limiter;
        this.threads = threads;
    }

    /**
     * Queues a request without blocking.
     *
     * @param request started with its queue's throttle once the previous request has completed or failed
     * @return false if the queue is full
     */
    synchronized boolean add(
            NodeId from, boolean isOffer, Function<TransferLimiter.Throttle, CompletableFuture<Void>> request) {
        Source source = new Source(Optional.of(from).filter(isKnown), isOffer);
        if (!queues.containsKey(source) && queues.size() >= EVICTION_THRESHOLD) {
            evictUnusedQueues();
        }
        PeerQueue queue = queues.computeIfAbsent(source, unused -> new PeerQueue());
        if (queue.waiting.get() >= MAX_QUEUED) {
            return false;
        }
        queue.waiting.incrementAndGet();
        queue.last = queue.last
                .thenComposeAsync(
                        previous -> queue.isDropped ? IoFutures.done() : request.apply(queue.throttle), threads)
                .handle((served, failure) -> queue.waiting.decrementAndGet());
        return true;
    }

    /** Evicts empty queues, and the queues (including pending requests) of nodes no longer listed on the ledger. */
    private void evictUnusedQueues() {
        queues.forEach((source, queue) -> queue.isDropped = queue.waiting.get() == 0
                || source.node().filter(isKnown.negate()).isPresent());
        queues.values().removeIf(queue -> queue.isDropped);
    }
}
