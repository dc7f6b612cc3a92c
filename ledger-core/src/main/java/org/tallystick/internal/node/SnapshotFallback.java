package org.tallystick.internal.node;

import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.sync.SyncLimits;

/**
 * Lets a node that is catching up avoid consenting to every historical contract version. If it meets code that it does not run and
 * that was activated before its start, it is replaced by a node that first downloads a snapshot. One that executes all blocks only
 * learns the active versions from it. Any other installs it, if it has started with an empty store. Thread-safe.
 */
final class SnapshotFallback {
    private final boolean allowsSnapshot;
    private final boolean executesAll;
    private boolean isFirstNode = true;
    /** In ledger time; the minimum value if no further attempt is allowed. */
    private long openedAt = Long.MIN_VALUE;

    private long triedAtHeight = -1;
    private boolean nextNodeTries;
    private boolean isReplacing;
    private boolean isDeclined; // for the current node

    SnapshotFallback(SyncLimits limits) {
        this.allowsSnapshot =
                limits.snapshotGap() < Long.MAX_VALUE || limits.checkpoint().isPresent();
        this.executesAll = limits.executesAll();
    }

    /**
     * Returns whether a starting node should download a snapshot instead of stopping for a missing version.
     *
     * @param now the current ledger time
     */
    synchronized boolean shouldTryOnOpen(boolean isJoining, boolean lacksVersion, long height, long now) {
        if (isFirstNode && (isJoining || executesAll) && allowsSnapshot) {
            openedAt = now;
        }
        boolean tries = nextNodeTries || (allowsSnapshot && lacksVersion && isJoining);
        isFirstNode = false;
        nextNodeTries = false;
        isDeclined = false;
        triedAtHeight = tries ? height : triedAtHeight;
        return tries;
    }

    /** Returns whether a node that stopped for a missing version should be replaced by one that downloads a snapshot. */
    synchronized boolean shouldTryAfterStop(NodeParts stopped) {
        isDeclined = !isDue(stopped);
        if (isDeclined) {
            return false;
        }
        openedAt = executesAll ? openedAt : Long.MIN_VALUE;
        nextNodeTries = true;
        isReplacing = true;
        return true;
    }

    /** Returns whether such a replacement is due or under way. */
    synchronized boolean isPending(NodeParts stopped) {
        return isReplacing || (!isDeclined && isDue(stopped));
    }

    synchronized void onReplaced() {
        isReplacing = false;
    }

    private boolean isDue(NodeParts stopped) {
        BlockState head = stopped.chain().head();
        boolean lacksCode = stopped.lifecycle()
                .failure()
                .flatMap(failure -> failure.detail("code"))
                .isPresent();
        return head.header().timestamp() < openedAt
                && stopped.synchronizer().target() > head.height()
                && (!executesAll || (lacksCode && head.height() != triedAtHeight));
    }
}
