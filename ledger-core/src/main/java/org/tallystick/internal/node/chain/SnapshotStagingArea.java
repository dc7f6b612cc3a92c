package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Staging area for snapshot chunks and epoch transitions.
 *
 * <p>Each chunk is stored with its subtree hash, so unchanged chunks are reused after a restart
 * or a switch to a newer snapshot. Blocks on disk I/O.
 */
public record SnapshotStagingArea(LedgerStore store) {
    private static final int DELETES_PER_BATCH = 10_000;

    private static final byte[] JOINING = {0};

    /** Records, until {@link #clear}, that a new node seeks a snapshot. After a restart it continues, although it has blocks. */
    public void markJoining() {
        store.commit(new WriteBatch().put(ColumnFamily.SNAPSHOT, JOINING, JOINING));
    }

    /** Returns whether a node that opens at this height is still new. */
    public boolean isJoining(long height) {
        return height == 0 || store.get(ColumnFamily.SNAPSHOT, JOINING) != null;
    }

    /** Stores a chunk whose hash has been verified. */
    public void put(TriePrefix prefix, Hash hash, StateChunk chunk) {
        byte[] records = chunk.encode();
        byte[] value = Arrays.copyOf(hash.toArray(), Hash.SIZE + records.length);
        System.arraycopy(records, 0, value, Hash.SIZE, records.length);
        store.commit(new WriteBatch().put(ColumnFamily.SNAPSHOT, key(prefix), value));
    }

    /** Returns the size in bytes of the chunk stored for a prefix, if it has the given hash. */
    public Optional<Integer> storedSize(TriePrefix prefix, Hash hash) {
        byte[] value = store.get(ColumnFamily.SNAPSHOT, key(prefix));
        return hasHash(value) && Hash.of(value, 0).equals(hash) ? Optional.of(value.length) : Optional.empty();
    }

    private static boolean hasHash(byte[] value) {
        return value != null && value.length >= Hash.SIZE;
    }

    /** Returns the state that the chunks with these prefixes form. Each read decodes a whole chunk. */
    public StateReads state(List<TriePrefix> prefixes) {
        return key -> prefixes.stream()
                .filter(prefix -> prefix.contains(key.hash()))
                .flatMap(prefix -> get(prefix).entries().stream())
                .filter(entry -> entry.key().equals(key.hash()))
                .findFirst()
                .map(SnapshotStagingArea::valueOf)
                .orElse(null);
    }

    private static Bytes valueOf(StateChunk.Entry entry) {
        try {
            return StateRecords.valueIn(entry.record());
        } catch (MalformedException e) {
            throw ChainReader.corrupt("fetched state", e);
        }
    }

    StateChunk get(TriePrefix prefix) {
        byte[] value = store.get(ColumnFamily.SNAPSHOT, key(prefix));
        try {
            if (!hasHash(value)) {
                throw new MalformedException("a part that was fetched is missing");
            }
            return StateChunk.decode(prefix, Arrays.copyOfRange(value, Hash.SIZE, value.length));
        } catch (MalformedException e) {
            throw new StorageException(StorageException.Kind.CORRUPT, "the fetched state cannot be read", e);
        }
    }

    /**
     * A staged epoch transition.
     *
     * @param previous the id of the transition before it; zero for the first
     */
    public record StagedStep(Hash previous, EpochTransition step) {}

    /**
     * Appends verified transitions to a staged one, and returns the id of the last. Ids form a hash chain over the headers, so
     * a history is stored once however many peers send it, and a forged branch overwrites nothing.
     */
    public Hash putSteps(Hash previous, List<EpochTransition> steps) {
        WriteBatch batch = new WriteBatch();
        Hash id = previous;
        for (EpochTransition step : steps) {
            CanonicalWriter record = new CanonicalWriter(1024).hash(id);
            Snapshot.writeStep(record, step);
            id = MerkleTree.nodeHash(id, HeaderCodec.hash(step.last()));
            batch.put(ColumnFamily.SNAPSHOT, id.toArray(), record.toArray());
        }
        store.commit(batch);
        return id;
    }

    /** Reads a staged transition. Throws CORRUPT if it is missing. */
    public StagedStep step(Hash id) {
        String what = "staged epoch transition";
        CanonicalReader.Part<StagedStep> part = in -> new StagedStep(in.hash("previous"), Snapshot.readStep(in));
        return ChainReader.read(
                        store,
                        ColumnFamily.SNAPSHOT,
                        id.toArray(),
                        () -> what,
                        record -> CanonicalReader.whole(record, what, part))
                .orElseThrow(() -> new StorageException(StorageException.Kind.CORRUPT, "a " + what + " is missing"));
    }

    /** Removes all staged data. The {@link ScratchStore} in the same column stays. */
    public void clear() {
        clear(new byte[0], ScratchStore.START);
        clear(ScratchStore.END, null);
    }

    void clear(byte[] from, byte[] to) {
        List<byte[]> keys = new ArrayList<>();
        do {
            keys.clear();
            store.scan(ColumnFamily.SNAPSHOT, from, to, (key, value) -> {
                keys.add(key);
                return keys.size() < DELETES_PER_BATCH;
            });
            WriteBatch batch = new WriteBatch();
            keys.forEach(key -> batch.delete(ColumnFamily.SNAPSHOT, key));
            if (!keys.isEmpty()) {
                store.commit(batch);
            }
        } while (!keys.isEmpty());
    }

    private static byte[] key(TriePrefix prefix) {
        return ByteBuffer.allocate(2 + Hash.SIZE)
                .putShort((short) prefix.depth())
                .put(prefix.first())
                .array();
    }
}
