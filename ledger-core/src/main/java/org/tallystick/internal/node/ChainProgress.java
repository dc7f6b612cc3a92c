package org.tallystick.internal.node;

/**
 * How recently a block became final, counted in the rounds of the {@link HealthMonitor}. Each question brings the present
 * height, so a block counts from the moment that it is the head, before any caller has its receipt. Safe for use by several
 * threads.
 */
final class ChainProgress {
    /** Longer than the news of a validator's first vote takes to reach all nodes. */
    private static final int RECENT_ROUNDS = 3;

    private long height;
    private int roundsWithoutBlock = RECENT_ROUNDS;
    private int roundsWaited;
    private int roundsLeftOut;

    ChainProgress(long height) {
        this.height = height;
    }

    /**
     * Counts a round.
     *
     * @param waiting whether calls wait for a block
     * @param confirming whether this validator still waits for the others to confirm its vote journal
     */
    synchronized void round(long presentHeight, boolean waiting, boolean confirming) {
        boolean advanced = presentHeight != height;
        height = presentHeight;
        roundsWithoutBlock = advanced ? 0 : Math.min(roundsWithoutBlock + 1, RECENT_ROUNDS);
        if (advanced || !waiting) {
            roundsWaited = 0;
        }
        if (waiting) {
            roundsWaited++;
        }
        if (!confirming) {
            roundsLeftOut = 0;
        } else if (isRecent(presentHeight)) {
            roundsLeftOut = Math.min(roundsLeftOut + 1, RECENT_ROUNDS);
        }
    }

    /** Whether a block became final within about the last two seconds. */
    synchronized boolean isRecent(long presentHeight) {
        return presentHeight != height || roundsWithoutBlock < RECENT_ROUNDS;
    }

    /** Whether the others have only just begun to make blocks final without this validator. */
    synchronized boolean hasJustBegun(long presentHeight) {
        return isRecent(presentHeight) && roundsLeftOut < RECENT_ROUNDS;
    }

    /** The number of rounds in which calls have waited and no block came. */
    synchronized int roundsWaited(long presentHeight) {
        return presentHeight == height ? roundsWaited : 0;
    }

    /** Forgets those rounds. */
    synchronized void restartWaiting() {
        roundsWaited = 0;
    }
}
