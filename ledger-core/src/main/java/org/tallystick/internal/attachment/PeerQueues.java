package org.tallystick.internal.attachment;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.model.NodeId;

/**
 * The requests of other nodes, with a queue and a pace for each node that the ledger knows. So one that floods or dawdles delays
 * only itself. All other nodes count as one, since an open or hybrid network has any number of them. Thread-safe.
 */
final class PeerQueues {
    static final int MAX_WAITING = 64;

    private static final int MAX_QUEUES = 256;

    private final Predicate<NodeId> isKnown;
    private final Supplier<IntConsumer> pacers;
    private final Executor threads;
    private final Map<Source, PeerQueue> queues = new HashMap<>(); // guarded by this

    /** An offer waits for chunks, so offers have a queue of their own. The node is empty for strangers. */
    private record Source(Optional<NodeId> node, boolean offers) {}

    private final class PeerQueue {
        final IntConsumer pacer = pacers.get();
        final AtomicInteger waiting = new AtomicInteger();
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    }

    /** @param pacers makes the pacer of a new queue */
    PeerQueues(Predicate<NodeId> isKnown, Supplier<IntConsumer> pacers, Executor threads) {
        this.isKnown = isKnown;
        this.pacers = pacers;
        this.threads = threads;
    }

    /**
     * Queues a request without blocking.
     *
     * @param request is run with the pacer of its queue
     * @return false when there is no room for it
     */
    synchronized boolean add(NodeId from, boolean isOffer, Consumer<IntConsumer> request) {
        Source source = new Source(Optional.of(from).filter(isKnown), isOffer);
        if (queues.size() >= MAX_QUEUES
                && !queues.containsKey(source)
                && !queues.values().removeIf(queue -> queue.waiting.get() == 0)) {
            return false;
        }
        PeerQueue queue = queues.computeIfAbsent(source, unused -> new PeerQueue());
        if (queue.waiting.get() >= MAX_WAITING) {
            return false;
        }
        queue.waiting.incrementAndGet();
        queue.last = queue.last.whenCompleteAsync(
                (done, fault) -> {
                    try {
                        request.accept(queue.pacer);
                    } finally {
                        queue.waiting.decrementAndGet();
                    }
                },
                threads);
        return true;
    }

    /** Completes when the requests taken so far have been served. */
    synchronized CompletableFuture<Void> idle() {
        return CompletableFuture.allOf(
                queues.values().stream().map(queue -> queue.last).toArray(CompletableFuture<?>[]::new));
    }
}
