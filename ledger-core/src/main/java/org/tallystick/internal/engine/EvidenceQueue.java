package org.tallystick.internal.engine;

import java.util.concurrent.Executor;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.model.NodeId;

/**
 * Messages about offences that wait to be read. Peers take turns and share the room equally. Validators' nodes do so among
 * themselves, since other nodes can come under ever new keys. Safe for use by several threads.
 */
final class EvidenceQueue {
    /** The validators together, and the others together, have as much room as this many peers. */
    private static final int PEERS_AT_ONCE = 4;

    private final FinalChain chain;
    private final FairPeerQueue ofValidators;
    private final FairPeerQueue ofOthers;

    /**
     * @param maxKib what one peer may have waiting
     * @param threadForOthers leads to the same thread, and may make the messages of nodes that are no validators wait
     */
    EvidenceQueue(FinalChain chain, int maxKib, Executor thread, Executor threadForOthers) {
        long maxOfPeer = maxKib * 1_024L;
        this.chain = chain;
        this.ofValidators = new FairPeerQueue(thread, maxOfPeer, PEERS_AT_ONCE * maxOfPeer);
        this.ofOthers = new FairPeerQueue(threadForOthers, maxOfPeer, PEERS_AT_ONCE * maxOfPeer);
    }

    boolean isValidator(NodeId peer) {
        return chain.head().epochInfo().config().validators().indexOf(peer).isPresent();
    }

    /** Has a message of a size in bytes read on the thread, or drops it. */
    void add(NodeId peer, int bytes, Runnable reading) {
        (isValidator(peer) ? ofValidators : ofOthers).add(peer, bytes, reading);
    }

    /** A stranger that has left keeps no turn, so there are no more lines than places for peers. */
    void disconnected(NodeId peer) {
        ofOthers.forget(peer);
    }
}
