package org.tallystick.internal.node.block;

/**
 * Limits a payer's <em>lead</em>: how much more of a block it uses than the other payers, as a fraction of a full block. Without
 * a limit, a payer that floods the ledger would fill all remaining space, and each call of the others would wait for several full
 * blocks. The limit grows with the time since the parent block, and {@link BlockSpaceScheduler} enforces it.
 *
 * <p>{@code HostileMemberTest.honestCallsKeepTheirSpeedOnSlowProcessors} fails without it.
 */
final class PayerLeadLimit {
    /** The limit when no payers compete. */
    static final double NONE = Double.POSITIVE_INFINITY;

    /** The limit grows by one full block in this many counted milliseconds. */
    private static final double MS_PER_BLOCK_OF_LEAD = 2_000;

    /** The time since the parent counts in full up to this many milliseconds, or up to the engine's fixed interval if longer. */
    private static final long QUICK_BLOCK_MS = 60;

    /**
     * Weight of each additional millisecond. At full weight, a slow block on CPU-starved nodes would make the next block larger
     * and therefore even slower.
     */
    private static final double SLOW_WEIGHT = 1.0 / 32;

    /** The lowest limit, so that fast blocks still amortise their fixed cost. */
    private static final double MIN_LEAD = 1.0 / 128;

    private PayerLeadLimit() {}

    /**
     * Returns the limit for a block.
     *
     * @param millis the time since the parent
     * @param intervalMillis the engine's fixed block interval, or 0
     */
    static double after(long millis, int intervalMillis) {
        long inFull = Math.max(QUICK_BLOCK_MS, intervalMillis);
        double counted = millis <= inFull ? millis : inFull + (millis - inFull) * SLOW_WEIGHT;
        return Math.max(MIN_LEAD, counted / MS_PER_BLOCK_OF_LEAD);
    }
}
