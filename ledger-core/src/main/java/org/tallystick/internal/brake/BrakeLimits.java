package org.tallystick.internal.brake;

/**
 * What the code of contracts may use within one scope of the {@link Brake}. JDKs call back differently often, so nodes may
 * count differently. A leader therefore allows half of what voters allow, and a certified block runs without limits.
 *
 * @param steps about one for each instruction
 * @param bytes allocated in all, whether or not they are still in use
 * @param depth methods of contracts that run inside one another
 */
public record BrakeLimits(long steps, long bytes, int depth) {
    /** For a transaction in another node's proposal. */
    public static final BrakeLimits VOTER = new BrakeLimits(40_000_000, 64 << 20, 256);

    /** For a transaction in this node's own block, a query, a preview, and constructing a contract. */
    public static final BrakeLimits LEADER = new BrakeLimits(VOTER.steps / 2, VOTER.bytes / 2, VOTER.depth / 2);

    /** For a transaction in this node's own block whose sender has had a call stopped lately. */
    public static final BrakeLimits PROBATION = new BrakeLimits(LEADER.steps / 50, LEADER.bytes / 50, LEADER.depth);

    /** For a transaction in a block that a quorum has executed. */
    public static final BrakeLimits NONE = new BrakeLimits(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);

    private static final long STEPS_TO_DECODE = 500_000;
    private static final long STEPS_TO_DECODE_A_BYTE = 100;

    /** For decoding a call at admission. Its signature is not checked yet, so the work is in proportion to its size. */
    public static BrakeLimits toDecode(int callBytes) {
        long steps = Math.min(LEADER.steps, STEPS_TO_DECODE + STEPS_TO_DECODE_A_BYTE * callBytes);
        return new BrakeLimits(steps, LEADER.bytes, LEADER.depth);
    }
}
