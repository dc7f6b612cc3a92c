package org.tallystick.internal.node.chain;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.node.chain.KeyHistoryStore.IndexRow;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Checks the history of keys: every block has its pages, the index matches them, and each key's newest write is its current
 * value. Only executing the blocks again could verify older values.
 *
 * <p>A block is compared with a {@link KeyIndexSummary}. Only if that does not match are its keys looked up one by one, which finds
 * the faulty one. Used once, by one thread; blocks on disk I/O.
 */
final class KeyHistoryVerifier {
    /** Each summary scans the whole index and state. For a still longer chain, looking up the keys is faster. */
    private static final int MAX_SUMMARIES = 8;

    private final StoreReader store;
    private final StoreFindings findings;
    private final long head;
    private final boolean comparesWithState;
    private long lastGapEnd; // a key may have changed in a gap
    private Optional<KeyIndexSummary> summary = Optional.empty();
    private int summaries;
    private long pages;
    private long indexRows;
    private boolean isIntact = true;

    /** A write with its place in the block; {@code previous} is null for the first. */
    private record PagedWrite(KeyWrite write, KeyWrite previous, long height, int page) {
        int order() {
            return previous == null ? 1 : write.key().compareTo(previous.key());
        }

        boolean hasIndexRow() {
            return previous == null || !KeyHistoryStore.haveSamePrefix(previous.key(), write.key());
        }

        byte[] indexKey() {
            return KeyHistoryStore.indexKey(write.key(), height);
        }
    }

    KeyHistoryVerifier(StoreReader store, StoreFindings findings, long head) {
        this.store = store;
        this.findings = findings;
        this.head = head;
        this.comparesWithState = findings.report(head).clean(); // otherwise the state may be what is corrupt
    }

    void run() {
        try {
            long lowest = KeyHistoryStore.lowest(store, head);
            BlockRanges gaps = KeyHistoryStore.gaps(store);
            lastGapEnd = gaps.end();
            for (long height = gaps.nextOutside(lowest);
                    height <= head || isCommittedEarly(height);
                    height = gaps.nextOutside(height + 1)) {
                checkBlock(height);
            }
            if (isIntact) {
                checkNoSurplusRows(lowest);
            }
        } catch (StorageException e) {
            e.requireCorrupt();
            findings.oldState("the key history cannot be read: " + e.getMessage());
        }
    }

    private boolean isCommittedEarly(long height) {
        return store.get(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0)) != null;
    }

    private void checkBlock(long height) {
        try {
            Optional<KeyIndexSummary.Block> expected = summaryOf(height);
            pages += forEachWrite(height, paged -> {
                checkOrder(paged);
                indexRows += paged.hasIndexRow() ? 1 : 0;
                expected.ifPresentOrElse(block -> subtract(paged, block), () -> lookUp(paged));
            });
            if (expected.isPresent() && !expected.get().isMatched()) {
                forEachWrite(height, this::lookUp);
            }
        } catch (StorageException e) {
            e.requireCorrupt();
            report(height, "cannot be read: " + e.getMessage());
        }
    }

    private Optional<KeyIndexSummary.Block> summaryOf(long height) {
        boolean isCovered = summary.isPresent() && summary.get().covers(height);
        if (!isCovered && height <= head && summaries < MAX_SUMMARIES) {
            summaries++;
            summary = Optional.empty(); // frees its memory for the next
            summary = Optional.of(KeyIndexSummary.scan(
                    store, height, new KeyIndexSummary.StateRules(head, this::isComparable, this::isWrittenOnce)));
        }
        return summary.flatMap(scanned -> scanned.blockAt(height));
    }

    /** Returns the number of the block's pages. */
    private int forEachWrite(long height, Consumer<PagedWrite> check) {
        KeyWrite previous = null;
        for (int number = 0; ; number++) {
            KeyHistoryPage page = KeyHistoryPage.read(store, height, number);
            for (KeyWrite write : page.writes()) {
                check.accept(new PagedWrite(write, previous, height, number));
                previous = write;
            }
            if (page.isLast()) {
                return number + 1;
            }
        }
    }

    private void checkOrder(PagedWrite paged) {
        int order = paged.order();
        if (order < 0
                || (order == 0 && paged.write().position() >= paged.previous().position())) {
            report(paged.height(), "is not in order");
        }
    }

    private static void subtract(PagedWrite paged, KeyIndexSummary.Block expected) {
        if (paged.hasIndexRow()) {
            expected.subtractRow(paged.indexKey(), KeyHistoryStore.indexValue(paged.page()));
        }
        if (paged.order() > 0) {
            expected.subtractWrite(paged.write());
        }
    }

    private void lookUp(PagedWrite paged) {
        KeyWrite write = paged.write();
        long height = paged.height();
        if (paged.hasIndexRow()) {
            byte[] row = store.get(ColumnFamily.KEY_INDEX, paged.indexKey());
            if (!Arrays.equals(row, KeyHistoryStore.indexValue(paged.page()))) {
                report(height, "has a missing or wrong index row for key " + write.key());
            }
        }
        if (isComparable(height) && paged.order() > 0 && isNewest(write.key(), height) && !isCurrent(write)) {
            report(height, "differs from the current value of key " + write.key());
        }
    }

    private boolean isComparable(long height) {
        return comparesWithState && height >= lastGapEnd && height <= head;
    }

    private boolean isNewest(Hash key, long height) {
        List<IndexRow> later = KeyHistoryStore.find(store, key, head, height + 1, 1);
        return later.isEmpty();
    }

    private boolean isCurrent(KeyWrite write) {
        byte[] row = store.get(ColumnFamily.STATE, write.key().toArray());
        if (row != null && write.value().equals(Optional.of(Bytes.EMPTY)) && isWrittenOnce(write.key(), row)) {
            return true;
        }
        return write.value().map(Sha256::hash).equals(Optional.ofNullable(row).map(StateRows::valueHash));
    }

    private boolean isWrittenOnce(Hash key, byte[] row) {
        byte[] record = StateRows.record(store, key.toArray(), row);
        try {
            return record != null && KeyWrite.isWrittenOnce(StateRecords.keyIn(record));
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Every expected row has been checked, so equal counts exclude all others. Rows below the history are never read. */
    private void checkNoSurplusRows(long lowest) {
        store.scan(ColumnFamily.KEY_WRITES, Columns.height(lowest), null, (key, value) -> {
            pages--;
            return true;
        });
        store.scan(ColumnFamily.KEY_INDEX, new byte[0], null, (key, value) -> {
            indexRows -= KeyHistoryStore.heightIn(key) >= lowest ? 1 : 0;
            return true;
        });
        if (pages != 0 || indexRows != 0) {
            findings.oldState("the key history has rows that belong to no block");
        }
    }

    private void report(long height, String what) {
        isIntact = false;
        findings.oldState("the key history of block " + height + " " + what);
    }
}
