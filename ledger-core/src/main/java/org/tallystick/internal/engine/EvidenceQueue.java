package org.tallystick.internal.engine;

import java.util.concurrent.Executor;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.sync.PeerTaskQueue;
import org.tallystick.model.NodeId;

/**
 * Messages about offences that wait to be read. Those of validators' nodes have room of their own, since any number of
 * other nodes may connect. Safe for use by several threads.
 */
final class EvidenceQueue {
    /** The validators together have as much room as this many of them. */
    private static final int VALIDATORS_AT_ONCE = 4;

    private final FinalChain chain;
    private final PeerTaskQueue ofValidators;
    private final PeerTaskQueue ofOthers;

    /** Each peer, and all that are no validators together, may have {@code maxKib} KiB waiting. */
    EvidenceQueue(FinalChain chain, Executor thread, int maxKib) {
        this.chain = chain;
        this.ofValidators = PeerTaskQueue.ofMessages(thread, maxKib, VALIDATORS_AT_ONCE * maxKib);
        this.ofOthers = PeerTaskQueue.ofMessages(thread, maxKib, maxKib);
    }

    boolean isValidator(NodeId peer) {
        return chain.head().epochInfo().config().validators().indexOf(peer).isPresent();
    }

    /** Has a message of a size in bytes read on the thread, or drops it. */
    void add(NodeId peer, int bytes, Runnable reading) {
        (isValidator(peer) ? ofValidators : ofOthers).add(peer, bytes, reading);
    }
}
