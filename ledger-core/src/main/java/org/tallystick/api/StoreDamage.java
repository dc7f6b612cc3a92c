package org.tallystick.api;

import java.util.List;

/**
 * Known damage in the store of a running node that is not repaired yet, as when no connected peer keeps a block. What was
 * not read since the node was opened is not known; {@link LedgerOperations#repair} reads everything.
 *
 * @param left what is damaged, at most {@link StoreReport#MAX_FINDINGS}
 * @param more how much more is damaged at least that is not listed
 */
public record StoreDamage(List<StoreReport.Finding> left, long more) implements Health.Warning {
    /** No known damage. */
    public static final StoreDamage NONE = new StoreDamage(List.of(), 0);

    /** Copies the list. */
    public StoreDamage {
        left = List.copyOf(left);
    }

    /** Whether none is known. */
    public boolean isNone() {
        return left.isEmpty() && more == 0;
    }

    /** The number of known damages. */
    public long count() {
        return left.size() + more;
    }

    @Override
    public String suggestion() {
        return "The store has " + count() + " damaged records. Check the disk, and repair the store.";
    }
}
