package org.tallystick.internal.sync;

import org.tallystick.internal.trie.PartialSubtree;

/** What one peer has contributed to the download of a snapshot. A true answer can still be late, or only make work. For one thread. */
final class SnapshotYield {
    /** The parts that a peer may name before it has sent any records: enough for the way down a large trie. */
    private static final int FREE_PARTS = 256;

    /** An honest peer splits only what exceeds the size of a part, and then into 16. This allows four times as many. */
    private static final int BYTES_FOR_A_PART = SnapshotServer.BYTES_A_PART / 64;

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

    /** Whether it splits the state into far more parts than its records explain. */
    boolean isWasteful() {
        return partsNamed > FREE_PARTS + bytes / BYTES_FOR_A_PART;
    }

    long bytesInRound() {
        return bytes - bytesBeforeRound;
    }

    void endRound() {
        bytesBeforeRound = bytes;
    }
}
