package org.tallystick.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One page of the history of a key. A history is the node's own record, and has no proof.
 *
 * @param changes newest first. A page can have fewer changes than its limit, or none, and still have a {@code next}
 * @param next the cursor for {@link HistoryQuery#after}; empty if this node has no older change of the key
 * @param recordedFrom the lowest block height whose changes the node has
 * @param gaps the blocks above that height whose changes the node lacks, because it skipped them with a snapshot; lowest first.
 *     Every page lists all of them
 * @param <V> the values of the table
 */
public record KeyHistory<V>(
        List<KeyChange<V>> changes, Optional<String> next, long recordedFrom, List<BlockRange> gaps) {
    /** Copies the lists. */
    public KeyHistory {
        changes = List.copyOf(changes);
        gaps = List.copyOf(gaps);
        Objects.requireNonNull(next, "next");
    }

    /** Creates a page of a history without gaps. */
    public KeyHistory(List<KeyChange<V>> changes, Optional<String> next, long recordedFrom) {
        this(changes, next, recordedFrom, List.of());
    }

    /**
     * Returns whether the node lacks the changes of any block, below {@link #recordedFrom} or in a {@linkplain #gaps gap}. The
     * key may then have changes, and a current value, that no page shows. A page that reaches such a block fails, unless its query
     * {@linkplain HistoryQuery#allowPartial allows} that.
     */
    public boolean isTruncated() {
        return recordedFrom > 0 || !gaps.isEmpty();
    }
}
