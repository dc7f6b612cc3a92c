package org.tallystick.internal.attachment;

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
 * The requests of other nodes, with a queue and a pace for each node that the ledger knows. So one that floods or dawdles delays
 * only itself. All other nodes count as one, since an open or hybrid network has any number of them. Thread-safe.
 */
final class PeerQueues {

    static final int MAX_WAITING = 64;

    /** Beyond this number, a new queue drops those that are not needed. The ledger bounds the others by the nodes that it lists. */
    private static final int KEPT_QUEUES = 256;

    /** An offer waits for chunks, so offers have a queue of their own. The node is empty for strangers. */
    private record Source(Optional<NodeId> node, boolean offers) {}

    private final class PeerQueue {
        final TransferLimiter.Pace pace = limiter.newPace();
        final AtomicInteger waiting = new AtomicInteger();
        CompletableFuture<?> last = Steps.done();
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
     * @param request begins with the pace of its queue, when the request before it has ended in any way
     * @return false when there is no room for it
     */
    synchronized boolean add(
            NodeId from, boolean isOffer, Function<TransferLimiter.Pace, CompletableFuture<Void>> request) {
        Source source = new Source(Optional.of(from).filter(isKnown), isOffer);
        if (!queues.containsKey(source) && queues.size() >= KEPT_QUEUES) {
            dropNeedlessQueues();
        }
        PeerQueue queue = queues.computeIfAbsent(source, unused -> new PeerQueue());
        if (queue.waiting.get() >= MAX_WAITING) {
            return false;
        }
        queue.waiting.incrementAndGet();
        queue.last = queue.last
                .thenComposeAsync(previous -> queue.isDropped ? Steps.done() : request.apply(queue.pace), threads)
                .handle((served, failure) -> queue.waiting.decrementAndGet());
        return true;
    }

    /** Drops the empty queues, and with their requests those of nodes that the ledger no longer knows. */
    private void dropNeedlessQueues() {
        queues.forEach((source, queue) -> queue.isDropped = queue.waiting.get() == 0
                || source.node().filter(isKnown.negate()).isPresent());
        queues.values().removeIf(queue -> queue.isDropped);
    }
}
