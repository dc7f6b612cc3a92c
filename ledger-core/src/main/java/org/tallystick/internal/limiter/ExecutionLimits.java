package org.tallystick.internal.limiter;

/**
 * The budget of one {@link ExecutionLimiter}.
 *
 * @param steps roughly one per instruction
 * @param bytes the cumulative allocation, including freed memory
 * @param depth the call depth of contract methods
 */
public record ExecutionLimits(long steps, long bytes, int depth) {
    /** The limits of a transaction, a query, a preview, and contract construction. They are part of the protocol. */
    public static final ExecutionLimits MAX = new ExecutionLimits(20_000_000, 32 << 20, 128);

    private static final long DECODE_BASE_STEPS = 500_000;
    private static final long DECODE_STEPS_PER_BYTE = 100;

    /**
     * Returns the limits for decoding a call at admission. They are proportional to its size, since its signature is not
     * verified yet.
     */
    public static ExecutionLimits forDecoding(int callBytes) {
        long steps = Math.min(MAX.steps, DECODE_BASE_STEPS + DECODE_STEPS_PER_BYTE * callBytes);
        return new ExecutionLimits(steps, MAX.bytes, MAX.depth);
    }
}
