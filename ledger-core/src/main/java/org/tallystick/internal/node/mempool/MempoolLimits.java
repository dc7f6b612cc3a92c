package org.tallystick.internal.node.mempool;

/**
 * Mempool limits.
 *
 * @param maxTransactions maximum number of transactions
 * @param maxBytes maximum total encoded size
 * @param maxPerSender maximum number of transactions per account
 * @param maxAhead how far a sequence number may be ahead of the expected one
 */
public record MempoolLimits(int maxTransactions, long maxBytes, int maxPerSender, int maxAhead) {
    /** Suitable for a node with a few hundred megabytes of memory. */
    public static final MempoolLimits DEFAULT = new MempoolLimits(20_000, 64L << 20, 2_000, 1_000);
}
