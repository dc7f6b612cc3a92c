package org.tallystick.internal.node.chain;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * What the key index and the state say that the writes of a range of blocks must be, as one checksum per block.
 *
 * <p>The index and the state are sorted by key, and the history by block, so comparing them directly takes random reads for each
 * write. A summary takes one scan of both columns. A block's writes are sorted by key too, so one bit per index row suffices to
 * tell which of them are the newest of their keys. Used by one thread; blocks on disk I/O.
 */
final class KeyIndexSummary {
    /** About 20 MB of heap. */
    static final int MAX_BLOCKS = 1 << 18;

    /** At most 32 MB of heap. The rows after that are left out, so their blocks do not match. */
    private static final long MAX_ROWS = 1L << 27;

    private static final Hash NO_BYTES = Sha256.hash(Bytes.EMPTY);

    private final long first;
    private final Block[] blocks;
    private long rows;

    /** The checksum of one block's index rows and newest values, from which its writes are then subtracted. */
    static final class Block {
        private final BitSet isCompared = new BitSet(0); // with the state, by index row
        private int addedRows;
        private int subtractedRows;
        private long checksum;

        /** Subtracts the next index row that the block's pages call for. */
        void subtractRow(byte[] key, byte[] value) {
            checksum -= checksum(key, value);
            subtractedRows++;
        }

        /** Subtracts a key's last write in the block, after the key's index row. */
        void subtractWrite(KeyWrite write) {
            if (isCompared.get(subtractedRows - 1) && write.value().isPresent()) {
                checksum -= checksum(
                        write.key().toArray(), Sha256.hash(write.value().get()).toArray());
            }
        }

        /** Whether the subtracted rows and writes are the expected ones. If not, they may still be correct. */
        boolean isMatched() {
            return checksum == 0 && subtractedRows == addedRows;
        }
    }

    /**
     * What a summary needs to know about the state.
     *
     * @param isComparable whether the newest write of a key must be its current value, if it is in the block at a height
     * @param isWrittenOnce whether the history leaves out the value of a hashed key with a row
     */
    record StateRules(long head, LongPredicate isComparable, BiPredicate<Hash, byte[]> isWrittenOnce) {}

    private KeyIndexSummary(long first, long count) {
        this.first = first;
        this.blocks = new Block[(int) count];
    }

    /** Summarises up to {@link #MAX_BLOCKS} from a height up to the head. No block matches if a column cannot be read. */
    static KeyIndexSummary scan(StoreReader store, long first, StateRules rules) {
        long count = Math.min(MAX_BLOCKS, rules.head() + 1 - first);
        try {
            KeyIndexSummary summary = new KeyIndexSummary(first, count);
            summary.addAll(store, rules);
            return summary;
        } catch (StorageException e) {
            e.requireCorrupt();
            return new KeyIndexSummary(first, count);
        }
    }

    boolean covers(long height) {
        return height >= first && height - first < blocks.length;
    }

    /** Returns the summary of a block; empty if it is not covered, or the index has no row of it. */
    Optional<Block> blockAt(long height) {
        return covers(height) ? Optional.ofNullable(blocks[(int) (height - first)]) : Optional.empty();
    }

    private void addAll(StoreReader store, StateRules rules) {
        ColumnCursor index = new ColumnCursor(store, ColumnFamily.KEY_INDEX, KeyHistoryStore.INDEX_KEY_BYTES);
        ColumnCursor state = new ColumnCursor(store, ColumnFamily.STATE, Hash.SIZE);
        byte[] previous = null;
        for (ColumnCursor.Row row = index.next(); row != null && rows < MAX_ROWS; row = index.next()) {
            long height = KeyHistoryStore.heightIn(row.key());
            if (height > rules.head() || height < 0) {
                continue;
            }
            boolean isNewest = previous == null || comparePrefixes(previous, row.key()) != 0;
            previous = row.key();
            if (covers(height)) {
                Block block = add(row, (int) (height - first));
                if (isNewest && rules.isComparable().test(height)) {
                    block.isCompared.set(block.addedRows - 1);
                    block.checksum += currentValues(state, row.key(), rules);
                }
            }
        }
    }

    private Block add(ColumnCursor.Row row, int slot) {
        if (blocks[slot] == null) {
            blocks[slot] = new Block();
        }
        Block block = blocks[slot];
        block.checksum += checksum(row.key(), row.value());
        block.addedRows++;
        rows++;
        return block;
    }

    /** Advances the cursor past the keys of an index row, and returns the checksum of their values. */
    private static long currentValues(ColumnCursor state, byte[] indexKey, StateRules rules) {
        long sum = 0;
        while (state.peek() != null && comparePrefixes(state.peek().key(), indexKey) <= 0) {
            ColumnCursor.Row row = state.next();
            if (comparePrefixes(row.key(), indexKey) == 0) {
                Hash value = rules.isWrittenOnce().test(Hash.of(row.key()), row.value())
                        ? NO_BYTES
                        : StateRows.valueHash(row.value());
                sum += checksum(row.key(), value == null ? new byte[0] : value.toArray());
            }
        }
        return sum;
    }

    private static int comparePrefixes(byte[] key, byte[] other) {
        return Arrays.compareUnsigned(key, 0, KeyHistoryStore.PREFIX_BYTES, other, 0, KeyHistoryStore.PREFIX_BYTES);
    }

    private static long checksum(byte[] key, byte[] value) {
        MessageDigest digest = Sha256.digest();
        digest.update(key);
        return Hash.of(digest.digest(value)).word(0);
    }
}
