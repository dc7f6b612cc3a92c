package org.tallystick.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One page of the history of a key. A history is the node's own record, and has no proof.
 *
 * @param changes newest first. A page can have fewer changes than its limit, or none, and still have a {@code next}
 * @param next the cursor for {@link HistoryQuery#after}; empty if this node has no older change of the key
 * @param recordedFrom the lowest block height whose changes the node has; 0 if it has all of them
 * @param <V> the values of the table
 */
public record KeyHistory<V>(List<KeyChange<V>> changes, Optional<String> next, long recordedFrom) {
    /** Copies the list. */
    public KeyHistory {
        changes = List.copyOf(changes);
        Objects.requireNonNull(next, "next");
    }

    /**
     * Returns whether the node lacks the changes below {@link #recordedFrom}, because it has pruned those blocks or skipped
     * them with a snapshot. The key may then have older changes, and a current value, even if no page shows any.
     */
    public boolean isTruncated() {
        return recordedFrom > 0;
    }
}
