package org.tallystick.api;

import java.util.List;

/**
 * The result of {@link LedgerOperations#repair}.
 *
 * @param found the result of the scan before the repair
 * @param left unrepaired findings, at most {@link StoreReport#MAX_FINDINGS}: blocks that no connected peer retains, or corrupt
 *     state, for which the store is replaced if peers have the data
 * @param more the number of further unrepaired findings that are not listed
 */
public record RepairReport(StoreReport found, List<StoreReport.Finding> left, long more) {
    /** Copies the list. */
    public RepairReport {
        left = List.copyOf(left);
    }

    /** Returns whether no corruption remains. */
    public boolean isClean() {
        return left.isEmpty() && more == 0;
    }

    /** The number of findings that were repaired. */
    public long repaired() {
        return found.findings().size() + found.more() - left.size() - more;
    }
}
