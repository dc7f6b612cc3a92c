package org.tallystick.consensus.pow;

import org.tallystick.support.Experimental;

/**
 * A node's mining rate. Local to the node; not part of the ledger.
 *
 * @param batchSize nonces tried per task on a worker thread of the node, 1 to 1,000,000
 * @param pauseMs delay after each batch, 0 to 60,000 ms
 */
@Experimental
public record PowMining(int batchSize, int pauseMs) {
    /** About 200,000 attempts per second, which uses a tenth to a quarter of a core. */
    public static final PowMining THROTTLED = new PowMining(2_000, 10);

    /** One thread at full speed, in batches of a few milliseconds. */
    public static final PowMining FULL = new PowMining(8_192, 0);

    /** Checks the bounds. */
    public PowMining {
        if (batchSize < 1 || batchSize > 1_000_000) {
            throw new IllegalArgumentException("the batch size must be from 1 to 1000000, not " + batchSize);
        }
        if (pauseMs < 0 || pauseMs > 60_000) {
            throw new IllegalArgumentException("the pause must be from 0 to 60000 ms, not " + pauseMs);
        }
    }
}
