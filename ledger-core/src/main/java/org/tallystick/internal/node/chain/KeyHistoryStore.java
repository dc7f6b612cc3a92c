package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.tallystick.api.BlockRange;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * Stores the history of keys. The writes of a block are appended as {@linkplain KeyHistoryPage pages}, and an index has one small
 * row per key and block, which names the key's first page. Writing needs no reads. Stateless.
 *
 * <p>The first page shows where the history starts. From there on, every block has a page unless it is
 * in a {@linkplain #gaps gap}.
 */
final class KeyHistoryStore {
    static final List<ColumnFamily> COLUMNS = List.of(ColumnFamily.KEY_WRITES, ColumnFamily.KEY_INDEX);

    /** The index uses only this prefix of a hashed key. Keys with the same prefix share rows, and the pages tell them apart. */
    static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;

    static final int INDEX_KEY_BYTES = PREFIX_BYTES + Long.BYTES;

    /** A page ends with the write that reaches this size. */
    private static final int PAGE_BYTES = 16 << 10;

    private static final ThrottledLogger LOG = ThrottledLogger.of(KeyHistoryStore.class);
    private static final Comparator<KeyWrite> BY_KEY =
            (write, other) -> write.key().compareTo(other.key());

    private KeyHistoryStore() {}

    /**
     * Starts the write batch of newly final blocks with their history. Small transactions can overwrite so much data that it fits
     * no batch. The history of whole blocks is then committed early; readers ignore it until the head reaches it.
     */
    static WriteBatch startBatch(LedgerStore store, Iterable<BlockState> blocks) {
        WriteBatch batch = new WriteBatch();
        for (BlockState block : blocks) {
            put(batch, block.height(), block.writes());
            if (batch.sizeInBytes() > Backup.BYTES_PER_BATCH) {
                store.commit(batch);
                batch = new WriteBatch();
            }
        }
        return batch;
    }

    /** Adds the writes of a block, given in the order of execution. */
    static void put(WriteBatch batch, long height, List<KeyWrite> executed) {
        List<KeyWrite> sorted = new ArrayList<>(executed);
        Collections.reverse(sorted);
        sorted.sort(BY_KEY); // stable, so a key's newest write comes first
        List<KeyWrite> page = new ArrayList<>();
        int number = 0;
        int bytes = 0;
        KeyWrite previous = null;
        for (KeyWrite write : sorted) {
            if (previous != null
                    && previous.position() == write.position()
                    && previous.key().equals(write.key())) {
                continue; // overwritten by the same transaction
            }
            if (bytes >= PAGE_BYTES) {
                putPage(batch, KeyHistoryPage.key(height, number++), page, bytes, false);
                page.clear();
                bytes = 0;
            }
            if (previous == null || !haveSamePrefix(previous.key(), write.key())) {
                batch.put(ColumnFamily.KEY_INDEX, indexKey(write.key(), height), indexValue(number));
            }
            page.add(write);
            bytes += KeyHistoryPage.sizeOf(write);
            previous = write;
        }
        putPage(batch, KeyHistoryPage.key(height, number), page, bytes, true);
    }

    private static void putPage(WriteBatch batch, byte[] key, List<KeyWrite> writes, int bytes, boolean isLast) {
        batch.put(ColumnFamily.KEY_WRITES, key, KeyHistoryPage.encode(key, writes, bytes, isLast));
    }

    static boolean haveSamePrefix(Hash key, Hash other) {
        return key.word(0) == other.word(0) && (key.word(1) ^ other.word(1)) >>> Integer.SIZE == 0;
    }

    /** The height, from -1, is inverted so that a scan finds the newest block first. */
    static byte[] indexKey(Hash key, long height) {
        return ByteBuffer.allocate(INDEX_KEY_BYTES)
                .putLong(key.word(0))
                .putInt((int) (key.word(1) >>> Integer.SIZE))
                .putLong(Long.MAX_VALUE - height)
                .array();
    }

    static byte[] indexValue(int page) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(page).array();
    }

    static long heightIn(byte[] indexKey) {
        if (indexKey.length != INDEX_KEY_BYTES) {
            throw ChainReader.corrupt("key history index", null);
        }
        return Long.MAX_VALUE - ByteBuffer.wrap(indexKey).getLong(PREFIX_BYTES);
    }

    /** A block that may have written a key, and the first page that can contain the key. */
    record IndexRow(long height, int page) {}

    /** Returns at most {@code max} index rows of a key from {@code highest} down to {@code lowest}, both inclusive. */
    static List<IndexRow> find(StoreReader store, Hash key, long highest, long lowest, int max) {
        List<IndexRow> rows = new ArrayList<>();
        if (highest >= lowest) {
            store.scan(ColumnFamily.KEY_INDEX, indexKey(key, highest), indexKey(key, lowest - 1), (row, page) -> {
                if (page.length != Integer.BYTES) {
                    throw ChainReader.corrupt("key history index", null);
                }
                rows.add(new IndexRow(heightIn(row), ByteBuffer.wrap(page).getInt()));
                return rows.size() < max;
            });
        }
        return rows;
    }

    /** Returns the blocks without a history that snapshots have skipped, or that an unfinished rebuild has yet to reach. */
    static BlockRanges gaps(StoreReader store) {
        RebuiltHistory rebuilt = RebuiltHistory.read(store);
        return withAllBelow(rebuilt.recordedFrom(), Columns.unexecuted(store)).without(0, rebuilt.end());
    }

    /** Returns all blocks without a history, also those below its start. */
    static BlockRanges missing(StoreReader store, long head) {
        return withAllBelow(lowest(store, head), gaps(store));
    }

    private static BlockRanges withAllBelow(long height, BlockRanges others) {
        List<BlockRange> ranges = new ArrayList<>(others.without(0, height).list());
        if (height > 0) {
            ranges.add(0, new BlockRange(0, height - 1));
        }
        return new BlockRanges(ranges);
    }

    /** Returns the lowest retained block that has a history, or the block after the head if none has. */
    static long lowest(StoreReader store, long head) {
        long low = Columns.Retained.read(store).boundary();
        long high = head + 1;
        try {
            return Math.min(
                    high,
                    new ChainReader(store).first(ColumnFamily.KEY_WRITES, low).orElse(high));
        } catch (StorageException e) {
            e.requireCorrupt(); // the histories that do not reach this page remain readable
        }
        BlockRanges gaps = gaps(store);
        while (low < high) {
            long middle = (low + high) >>> 1;
            long executed = gaps.nextOutside(middle);
            if (executed > head || hasFirstPage(store, executed)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return gaps.nextOutside(high);
    }

    /** A corrupt page counts as present, so that a read that reaches it fails. */
    private static boolean hasFirstPage(StoreReader store, long height) {
        try {
            return store.get(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0)) != null;
        } catch (StorageException e) {
            e.requireCorrupt();
            return true;
        }
    }

    /** Adds the deletion of a block's history, and returns its size in bytes. A corrupt page leaves rows that are never read. */
    static long remove(StoreReader store, WriteBatch batch, long height) {
        long bytes = 0;
        try {
            boolean isDone = store.get(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0)) == null;
            Hash previous = null;
            for (int number = 0; !isDone; number++) {
                KeyHistoryPage page = KeyHistoryPage.read(store, height, number);
                batch.delete(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, number));
                bytes += KeyHistoryPage.KEY_BYTES + page.bytes();
                for (KeyWrite write : page.writes()) {
                    if (previous == null || !haveSamePrefix(previous, write.key())) {
                        batch.delete(ColumnFamily.KEY_INDEX, indexKey(write.key(), height));
                        bytes += INDEX_KEY_BYTES + Integer.BYTES;
                    }
                    previous = write.key();
                }
                isDone = page.isLast();
            }
        } catch (StorageException e) {
            e.requireCorrupt();
            batch.delete(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0));
            LOG.warn("the pruned key history of block {} was corrupt", height, e);
        }
        return bytes;
    }

    /** Removes what {@link #startBatch} committed early before a crash, since a recovery can put another block at its height. */
    static void removeAbove(LedgerStore store, long head) {
        ChainReader reader = new ChainReader(store);
        long top = head;
        while (hasPages(reader, top + 1)) {
            top++;
        }
        for (long height = top; height > head; height--) { // downwards, so that another crash leaves no gap
            WriteBatch batch = new WriteBatch();
            remove(store, batch, height);
            store.commit(batch);
        }
    }

    private static boolean hasPages(ChainReader reader, long height) {
        return StorageException.unlessCorrupt(() -> reader.first(ColumnFamily.KEY_WRITES, height))
                .filter(first -> first == height)
                .isPresent();
    }

    /** Removes the entire history, in batches of bounded size. */
    static void clear(LedgerStore store) {
        COLUMNS.forEach(column -> Backup.removeIf(store, column, (key, value) -> true));
        store.commit(new WriteBatch().delete(ColumnFamily.META, RebuiltHistory.KEY));
    }
}
