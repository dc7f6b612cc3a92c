package org.tallystick.internal.node;

import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.sync.SyncLimits;

/**
 * Spares a new node the consent to every version of the past. If it was opened with an empty store, and meets code that it does
 * not run and that came into force before then, it tries once to go on from a snapshot. Then only the versions in force need
 * consent, and no earlier code is run. Safe for use by several threads.
 */
final class HistorySkip {
    private final boolean allowsSnapshot;
    private boolean isFirstNode = true;
    /** By the ledger's clock; the smallest value for a node that had blocks, or has had its try. */
    private long openedEmptyAt = Long.MIN_VALUE;

    private boolean nextNodeSkips;

    HistorySkip(SyncLimits limits) {
        this.allowsSnapshot = limits.snapshotGap() < Long.MAX_VALUE;
    }

    /**
     * Whether a node that is being opened looks for a snapshot, instead of stopping for a version that it lacks.
     *
     * @param now by the ledger's clock
     */
    synchronized boolean opens(long height, boolean lacksVersion, long now) {
        if (isFirstNode && height == 0 && allowsSnapshot) {
            openedEmptyAt = now;
        }
        boolean skips = nextNodeSkips || (allowsSnapshot && lacksVersion && height == 0);
        isFirstNode = false;
        nextNodeSkips = false;
        return skips;
    }

    /** Whether a node that has stopped for lack of a version is to be replaced by one that looks for a snapshot. */
    synchronized boolean begins(NodeParts stopped) {
        BlockState head = stopped.chain().head();
        if (head.header().timestamp() >= openedEmptyAt
                || stopped.health().syncer().target() <= head.height()) {
            return false;
        }
        openedEmptyAt = Long.MIN_VALUE;
        nextNodeSkips = true;
        return true;
    }
}
