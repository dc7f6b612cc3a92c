package org.tallystick.internal.node.sync;

import org.tallystick.internal.execution.trie.PartialSubtree;

/** Tracks one peer's contribution to a snapshot download, since a valid response can still be slow or wasteful. Not thread-safe. */
final class SnapshotPeerStats {
    /** The number of parts that a peer may list before sending any records: enough to descend a large trie. */
    private static final int FREE_PARTS = 256;

    /** An honest peer splits only oversized parts, into 16 each. This limit allows four times as many. */
    private static final int MIN_BYTES_PER_PART = SnapshotServer.BYTES_PER_PART / 64;

    private long bytes;
    private long partsNamed;
    private long bytesBeforeRound;

    void sentRecords(long size) {
        bytes += size;
    }

    void sentOutline(PartialSubtree outline) {
        if (outline instanceof PartialSubtree.Fork fork) {
            sentOutline(fork.zeros());
            sentOutline(fork.ones());
        } else if (!outline.isEmpty()) {
            partsNamed++;
        }
    }

    /** Whether the peer splits the state into far more parts than the data size justifies. */
    boolean isWasteful() {
        return partsNamed > FREE_PARTS + bytes / MIN_BYTES_PER_PART;
    }

    long bytesInRound() {
        return bytes - bytesBeforeRound;
    }

    void endRound() {
        bytesBeforeRound = bytes;
    }
}
