package org.tallystick.internal.limiter;

/**
 * The budget of one {@link ExecutionLimiter}. JDKs differ in how often they invoke callbacks, so nodes may count differently. A
 * leader therefore allows half of what voters allow, and a certified block runs without limits.
 *
 * @param steps roughly one per instruction
 * @param bytes the cumulative allocation, including freed memory
 * @param depth the call depth of contract methods
 */
public record ExecutionLimits(long steps, long bytes, int depth) {
    /** Limits for a transaction in another node's proposal. */
    public static final ExecutionLimits VOTER = new ExecutionLimits(40_000_000, 64 << 20, 256);

    /** Limits for a transaction in this node's own block, a query, a preview, and contract construction. */
    public static final ExecutionLimits LEADER = new ExecutionLimits(VOTER.steps / 2, VOTER.bytes / 2, VOTER.depth / 2);

    /** For a transaction in this node's own block whose sender recently had a call aborted. */
    public static final ExecutionLimits PROBATION =
            new ExecutionLimits(LEADER.steps / 50, LEADER.bytes / 50, LEADER.depth);

    /** No limits: used for a block that a quorum has executed. */
    public static final ExecutionLimits NONE = new ExecutionLimits(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);

    private static final long DECODE_BASE_STEPS = 500_000;
    private static final long DECODE_STEPS_PER_BYTE = 100;

    /**
     * Returns the limits for decoding a call at admission. They are proportional to its size, since its signature is not
     * verified yet.
     */
    public static ExecutionLimits forDecoding(int callBytes) {
        long steps = Math.min(LEADER.steps, DECODE_BASE_STEPS + DECODE_STEPS_PER_BYTE * callBytes);
        return new ExecutionLimits(steps, LEADER.bytes, LEADER.depth);
    }
}
