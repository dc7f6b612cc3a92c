package org.tallystick.internal.node.engine;

import java.util.concurrent.Executor;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.NodeId;

/**
 * Inbound queue of evidence messages. Peers are served round-robin and share the capacity equally. Validator nodes have a
 * separate queue, because other nodes can reconnect under new keys. Thread-safe.
 */
final class EvidenceQueue {
    /** Total capacity of each of the two queues, as a multiple of the per-peer limit. */
    private static final int CAPACITY_IN_PEERS = 4;

    private final FinalChain chain;
    private final FairPeerQueue validatorQueue;
    private final FairPeerQueue nonValidatorQueue;

    /**
     * @param maxKib the per-peer limit
     * @param threadForOthers runs on the same thread, but may delay the messages of non-validators
     */
    EvidenceQueue(FinalChain chain, int maxKib, Executor thread, Executor threadForOthers) {
        long maxOfPeer = maxKib * 1_024L;
        this.chain = chain;
        this.validatorQueue = new FairPeerQueue(thread, maxOfPeer, CAPACITY_IN_PEERS * maxOfPeer);
        this.nonValidatorQueue = new FairPeerQueue(threadForOthers, maxOfPeer, CAPACITY_IN_PEERS * maxOfPeer);
    }

    boolean isValidator(NodeId peer) {
        return chain.head().epochInfo().config().validators().indexOf(peer).isPresent();
    }

    /** Enqueues a message of the given size in bytes, or drops it. */
    void add(NodeId peer, int bytes, Runnable task) {
        (isValidator(peer) ? validatorQueue : nonValidatorQueue).add(peer, bytes, task);
    }

    /** Removes a disconnected non-validator's queue, so the number of queues is bounded by the number of peer slots. */
    void disconnected(NodeId peer) {
        nonValidatorQueue.removePeer(peer);
    }
}
