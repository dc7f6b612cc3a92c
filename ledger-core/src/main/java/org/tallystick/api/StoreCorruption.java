package org.tallystick.api;

import java.util.List;

/**
 * Known, unrepaired corruption in a running node's store, such as a block that no connected peer retains. Covers only data
 * read since the node was opened; {@link LedgerOperations#repair} scans everything.
 *
 * @param left the corrupt items, at most {@link StoreReport#MAX_FINDINGS}
 * @param more a lower bound on the number of further corrupt items
 */
public record StoreCorruption(List<StoreReport.Finding> left, long more) {
    /** No known corruption. */
    public static final StoreCorruption NONE = new StoreCorruption(List.of(), 0);

    /** Copies the list. */
    public StoreCorruption {
        left = List.copyOf(left);
    }

    /** Returns whether no corruption is known. */
    public boolean isNone() {
        return left.isEmpty() && more == 0;
    }

    /** Returns the number of known corrupt items. */
    public long count() {
        return left.size() + more;
    }
}
