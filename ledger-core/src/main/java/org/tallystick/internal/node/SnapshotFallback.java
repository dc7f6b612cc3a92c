package org.tallystick.internal.node;

import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.sync.SyncLimits;

/**
 * Lets a new node avoid consenting to every historical contract version. If it started with an empty store and meets code that
 * it does not run and that was activated before that start, it tries snapshot sync once. Only the active versions then need
 * consent, and no earlier code runs. Thread-safe.
 */
final class SnapshotFallback {
    private final boolean allowsSnapshot;
    private boolean isFirstNode = true;
    /** In ledger time; the minimum value if the node had blocks or has already made its attempt. */
    private long openedEmptyAt = Long.MIN_VALUE;

    private boolean nextNodeSkips;

    SnapshotFallback(SyncLimits limits) {
        this.allowsSnapshot = limits.snapshotGap() < Long.MAX_VALUE;
    }

    /**
     * Returns whether a starting node should try snapshot sync instead of stopping for a missing version.
     *
     * @param now the current ledger time
     */
    synchronized boolean shouldTryOnOpen(boolean isJoining, boolean lacksVersion, long now) {
        if (isFirstNode && isJoining && allowsSnapshot) {
            openedEmptyAt = now;
        }
        boolean skips = nextNodeSkips || (allowsSnapshot && lacksVersion && isJoining);
        isFirstNode = false;
        nextNodeSkips = false;
        return skips;
    }

    /** Returns whether a node that stopped for a missing version should be replaced by one that tries snapshot sync. */
    synchronized boolean shouldTryAfterStop(NodeParts stopped) {
        BlockState head = stopped.chain().head();
        if (head.header().timestamp() >= openedEmptyAt
                || stopped.health().synchronizer().target() <= head.height()) {
            return false;
        }
        openedEmptyAt = Long.MIN_VALUE;
        nextNodeSkips = true;
        return true;
    }
}
