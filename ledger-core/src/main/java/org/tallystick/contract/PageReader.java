package org.tallystick.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.Bytes;

/**
 * Collects one {@link Page} from a scan of a table or an index. It ends a page early, after at least one entry, so that the page
 * fits a query's resource limit and a proof. For one use.
 */
final class PageReader<K, V> implements KeyIndex.Visitor {
    /** A page ends with the entry that brings its keys and values to this size. */
    private static final int FULL_BYTES = 256 << 10;

    /** A proof holds 1,000 values. The rest is for unindexed rows, the search for the next key, and the query's other reads. */
    private static final int FULL_READS = 800;

    private final StateReader state;
    private final int limit;
    private final BiFunction<StateReader, Bytes, StateMap.Entry<K, V>> entryAt;
    private final List<StateMap.Entry<K, V>> entries = new ArrayList<>();
    private Bytes lastKey = Bytes.EMPTY;
    private boolean hasMore;
    private int bytes;
    private int reads;

    /** @param entryAt reads the entry that a key of the tree refers to */
    PageReader(StateReader state, int limit, BiFunction<StateReader, Bytes, StateMap.Entry<K, V>> entryAt) {
        this.state = state;
        this.limit = limit;
        this.entryAt = entryAt;
    }

    /** Reads the page that follows a cursor. Cursor and limit usually come from a client, so a wrong one reverts. */
    Page<K, V> read(PageCursors cursors, Optional<String> cursor, BiConsumer<ScanRange, KeyIndex.Visitor> scan)
            throws ContractRevert {
        if (limit < 1 || limit > StateMap.MAX_LIST) {
            throw ContractRevert.withLocalMessage(
                    CallLimit.INVALID_PAGE_SIZE.code(),
                    "the limit of a page is from 1 to " + StateMap.MAX_LIST + ", not " + limit);
        }
        ScanRange range = cursors.range();
        scan.accept(cursor.isPresent() ? range.following(cursors.decode(cursor.get())) : range, this);
        return new Page<>(entries, hasMore ? Optional.of(cursors.encode(lastKey)) : Optional.empty());
    }

    @Override
    public boolean visit(Bytes key) {
        hasMore = entries.size() == limit || bytes >= FULL_BYTES || reads >= FULL_READS;
        if (!hasMore) {
            entries.add(entryAt.apply(this::readValue, key));
            bytes += key.size();
            lastKey = key;
        }
        return !hasMore;
    }

    @Override
    public void onNodeRead() {
        reads++;
    }

    private Optional<Bytes> readValue(Bytes key) {
        Optional<Bytes> value = state.get(key);
        bytes += value.map(Bytes::size).orElse(0);
        reads++;
        return value;
    }
}
