package org.tallystick.benchmarks.state;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.tallystick.internal.execution.TreeChanges;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/** Generates state updates with numbered keys and random values. Not thread-safe. */
final class StateWorkload {
    static final int KEY_BYTES = 32;
    static final int VALUE_BYTES = 32;

    /**
     * The updates of one block.
     *
     * @param values the new value of each key
     */
    record Updates(Map<HashedKey, Optional<Bytes>> values) {
        /** The value rows only, in storage order. */
        WriteBatch rows() {
            Map<HashedKey, Optional<Bytes>> ascending = new TreeMap<>(Comparator.comparing(HashedKey::hash));
            ascending.putAll(values);
            WriteBatch batch = new WriteBatch();
            ascending.forEach((key, value) -> batch.put(
                    ColumnFamily.STATE, key.hash().toArray(), StateRecords.record(key.key(), value.orElseThrow())));
            return batch;
        }

        /** Computes the next tree and the value and tree rows, without writing them. */
        PreparedCommit applyTo(StateTree before) {
            WriteBatch batch = rows();
            StateTree after = before.with(TreeChanges.of(values));
            return new PreparedCommit(after, after.store(before, batch), batch);
        }
    }

    /**
     * A block that is ready to be written.
     *
     * @param tree the tree after the block
     * @param stored notifies the tree when its rows are durable
     * @param batch all rows of the block
     */
    record PreparedCommit(StateTree tree, StateTree.Stored stored, WriteBatch batch) {
        /** Writes and syncs the block, and returns the resulting tree. */
        StateTree commitTo(LedgerStore store) {
            store.commit(batch);
            stored.committed();
            return tree;
        }
    }

    private final SplittableRandom random;

    StateWorkload(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns the key with the given number. */
    static HashedKey key(int number) {
        byte[] key = ByteBuffer.allocate(KEY_BYTES).putInt(number).array();
        return HashedKey.of(new StateKey("bench", Bytes.wrap(key)));
    }

    /** Values for the keys from {@code first} (inclusive) to {@code end} (exclusive). */
    Updates range(int first, int end) {
        Map<HashedKey, Optional<Bytes>> values = new HashMap<>(2 * (end - first));
        for (int number = first; number < end; number++) {
            values.put(key(number), Optional.of(randomValue()));
        }
        return new Updates(values);
    }

    /** Values for {@code count} different keys among the first {@code keys}; {@code count} is at most {@code keys}. */
    Updates scattered(int count, int keys) {
        Map<HashedKey, Optional<Bytes>> values = new HashMap<>(2 * count);
        while (values.size() < count) {
            values.put(key(random.nextInt(keys)), Optional.of(randomValue()));
        }
        return new Updates(values);
    }

    private Bytes randomValue() {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return Bytes.wrap(value);
    }
}
