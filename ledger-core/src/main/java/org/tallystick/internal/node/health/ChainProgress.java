package org.tallystick.internal.node.health;

/**
 * Tracks how recently a block became final, in rounds of the {@link HealthMonitor}. Each query passes the current height, so a
 * block counts as soon as it is the head, before any caller has its receipt. Thread-safe.
 */
final class ChainProgress {
    /** Longer than it takes for all nodes to learn of a validator's first vote. */
    private static final int RECENT_ROUNDS = 3;

    /** A start takes fewer rounds, if enough validators are running. */
    private static final int START_ROUNDS = 30;

    private long height;
    private int roundsSinceStart;
    private int roundsWithoutBlock = RECENT_ROUNDS;
    private int roundsWaited;
    private int roundsExcluded;

    ChainProgress(long height) {
        this.height = height;
    }

    /**
     * Records a round.
     *
     * @param waiting whether transactions are waiting for a block
     * @param confirming whether this validator is still waiting for the others to confirm its vote journal
     * @param isIdle whether rounds are rare from now on
     */
    synchronized void round(long currentHeight, boolean waiting, boolean confirming, boolean isIdle) {
        roundsSinceStart = isIdle ? START_ROUNDS : Math.min(roundsSinceStart + 1, START_ROUNDS);
        boolean advanced = currentHeight != height;
        height = currentHeight;
        roundsWithoutBlock = advanced ? 0 : Math.min(roundsWithoutBlock + 1, RECENT_ROUNDS);
        if (advanced || !waiting) {
            roundsWaited = 0;
        }
        if (waiting) {
            roundsWaited++;
        }
        if (!confirming) {
            roundsExcluded = 0;
        } else if (isRecent(currentHeight)) {
            roundsExcluded = Math.min(roundsExcluded + 1, RECENT_ROUNDS);
        }
    }

    /** Whether the node started within about the last 15 seconds. */
    synchronized boolean isStarting() {
        return roundsSinceStart < START_ROUNDS;
    }

    /** Whether a block became final within about the last two seconds. */
    synchronized boolean isRecent(long currentHeight) {
        return currentHeight != height || roundsWithoutBlock < RECENT_ROUNDS;
    }

    /** Returns whether the other validators have only just started to finalize blocks without this one. */
    synchronized boolean hasJustStarted(long currentHeight) {
        return isRecent(currentHeight) && roundsExcluded < RECENT_ROUNDS;
    }

    /** Returns the number of rounds with pending transactions but no new block. */
    synchronized int roundsWaited(long currentHeight) {
        return currentHeight == height ? roundsWaited : 0;
    }

    /** Resets the count of waited rounds. */
    synchronized void restartWaiting() {
        roundsWaited = 0;
    }
}
