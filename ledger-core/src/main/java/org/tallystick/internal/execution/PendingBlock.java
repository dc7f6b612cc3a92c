package org.tallystick.internal.execution;

import org.tallystick.model.LedgerConfig;

/**
 * A block during its execution. Confined to the thread that executes it.
 *
 * @param timestamp in milliseconds since 1970-01-01T00:00Z
 * @param state the parent's state, with the changes of the transactions so far
 */
public record PendingBlock(ContractSet contracts, BlockState parent, long timestamp, StateOverlay state) {
    public long height() {
        return parent.height() + 1;
    }

    /** Returns the validators and parameters of this block. */
    public LedgerConfig config() {
        return parent.epochInfo().config();
    }
}
