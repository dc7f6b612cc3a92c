package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * Thrown when a subscription starts at a block that this node has pruned, or skipped during snapshot sync.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Start at a retained block, or use a node that retains all blocks.
 */
public final class BlocksPrunedException extends LedgerException {
    private static final long serialVersionUID = 1L;

    private final long firstRetained;

    /** Creates the exception for a block below the first retained block. */
    public BlocksPrunedException(long height, long firstRetained) {
        super("block " + height + " is not retained on this node; subscribe from " + firstRetained
                + " on, or use a node that has it");
        this.firstRetained = firstRetained;
    }

    /** Returns the lowest height at which a subscription can currently start, which may be that of the next block. */
    public long firstRetained() {
        return firstRetained;
    }
}
