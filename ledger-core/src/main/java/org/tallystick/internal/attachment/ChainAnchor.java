package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.model.Hash;

/**
 * The last block on which a node's cursors rest. A store that is replaced while the node runs can come back shorter, or with
 * another history; the same numbers then mean other orders and entries. Thread-safe.
 */
final class ChainAnchor {
    /** The node's chain. */
    interface FinalBlocks {
        BlockRef head();

        /** Empty if the node has no block at this height. */
        Optional<Hash> hashAt(long height) throws IOException;
    }

    private final FinalBlocks chain;
    private BlockRef last;
    private boolean broken;

    ChainAnchor(FinalBlocks chain) {
        this.chain = chain;
        this.last = chain.head();
    }

    /** Whether the chain has only grown since this anchor was made. Once false, always false. */
    synchronized boolean holds() throws IOException {
        BlockRef head = chain.head();
        if (!broken && !head.equals(last)) {
            broken = head.height() <= last.height()
                    || !chain.hashAt(last.height()).equals(Optional.of(last.hash()));
            last = head;
        }
        return !broken;
    }
}
