package org.tallystick.internal.chain;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.Retention;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * Prunes the transactions, receipts, index entries and key history of blocks outside the retention window. A few blocks are pruned in the
 * write batch of each new block, so pruning is atomic across crashes. {@link PruningBacklog} prunes the rest.
 * Confined to the thread that extends the chain.
 */
final class Pruner {
    private static final ThrottledLogger LOG = ThrottledLogger.of(Pruner.class);

    /** Maximum number of blocks pruned per new block, which bounds the work in a commit. */
    static final int MAX_PER_BLOCK = 4;

    private static final int MAX_PER_BATCH = 16;

    private static final int MAX = Integer.MAX_VALUE;

    private final LedgerStore store;
    private final ChainReader reader;
    private final Retention retention;
    private volatile Columns.Retained retained;

    Pruner(LedgerStore store, Retention retention) {
        this.store = store;
        this.reader = new ChainReader(store);
        this.retention = retention;
        this.retained = Columns.Retained.read(store);
    }

    /** Returns the lowest unpruned height, and the bytes pruned below it. */
    Columns.Retained retained() {
        return retained;
    }

    /**
     * Adds the deletion of old blocks to the write batch of a new head.
     *
     * @param alsoRemoved bytes of historical state that the same batch removes
     * @return a callback to run after the batch is committed
     */
    Runnable prune(WriteBatch batch, BlockHeader head, long alsoRemoved) {
        if (alsoRemoved == 0 && retention.keepsAllBlocks()) {
            return () -> {};
        }
        Columns.Retained next = new Columns.Retained(retained.from(), retained.removedBytes() + alsoRemoved);
        for (int i = 0; i < MAX_PER_BLOCK && !shouldRetain(retention, next.from(), Optional.empty(), head); i++) {
            next = new Columns.Retained(next.from() + 1, next.removedBytes() + remove(batch, next.from()));
        }
        Columns.Retained after = next;
        if (!after.equals(retained)) {
            batch.put(ColumnFamily.META, Columns.RETAINED, after.encode());
        }
        return () -> retained = after;
    }

    /** Prunes all blocks up to a height in separate batches, unless pruning is disabled. */
    void removeUpTo(long height) {
        while (!retention.keepsAllBlocks() && retained.from() <= height) {
            WriteBatch batch = new WriteBatch();
            Columns.Retained next = retained;
            for (int i = 0; i < MAX_PER_BATCH && next.from() <= height; i++) {
                next = new Columns.Retained(next.from() + 1, next.removedBytes() + remove(batch, next.from()));
            }
            store.commit(batch.put(ColumnFamily.META, Columns.RETAINED, next.encode()));
            retained = next;
        }
    }

    /**
     * Returns whether a policy retains a full block, even if it is not stored yet. The decision uses its child's header, so
     * the lowest retained block may be slightly too old.
     */
    boolean shouldRetain(Retention policy, long height, Optional<BlockHeader> above, BlockHeader head) {
        if (policy.keepsAllBlocks() || height > head.height() - policy.blocks().orElse(Retention.MIN_BLOCKS)) {
            return true;
        }
        if (policy.age().isEmpty()) {
            return false;
        }
        BlockHeader header = above.orElseGet(() -> header(height, head));
        return head.timestamp() - header.timestamp() <= policy.age().get().toMillis();
    }

    /** Adds a new pruning boundary to a batch that removes the given bytes. Returns a callback to run after the commit. */
    Runnable moveBoundary(WriteBatch batch, long from, long removedBytes) {
        Columns.Retained next = new Columns.Retained(from, retained.removedBytes() + removedBytes);
        batch.put(ColumnFamily.META, Columns.RETAINED, next.encode());
        return () -> retained = next;
    }

    /** Returns whether a block's transactions are stored, even if they are corrupt. */
    boolean hasBody(long height) {
        try {
            return store.get(ColumnFamily.BODIES, Columns.height(height)) != null;
        } catch (StorageException e) {
            e.requireCorrupt();
            return true;
        }
    }

    /** Returns the first height at or above the given one whose transactions are stored. A corrupt row counts as that height's. */
    Optional<Long> firstBody(long height) {
        try {
            return reader.first(ColumnFamily.BODIES, height);
        } catch (StorageException e) {
            e.requireCorrupt();
            return Optional.of(height);
        }
    }

    /**
     * Returns the header at a height or, if it is corrupt or missing, the next intact one above. If that header is too old, so
     * is the block.
     */
    private BlockHeader header(long height, BlockHeader head) {
        for (long at = height; at < head.height(); at++) {
            long here = at;
            Optional<BlockHeader> header = StorageException.unlessCorrupt(() -> reader.header(here));
            if (header.isPresent()) {
                return header.get();
            }
        }
        return head;
    }

    /** Adds the deletion of a block to a batch, and returns its size in bytes. */
    long remove(WriteBatch batch, long height) {
        byte[] key = Columns.height(height);
        Optional<byte[]> body = read(ColumnFamily.BODIES, key);
        Optional<byte[]> receipts = read(ColumnFamily.RECEIPTS, key);
        batch.delete(ColumnFamily.BODIES, key);
        batch.delete(ColumnFamily.RECEIPTS, key);
        long bytes = KeyHistoryStore.remove(store, batch, height);
        if (body.isPresent()) {
            bytes += key.length + body.get().length + removeLocations(batch, body.get(), height);
        }
        if (receipts.isPresent()) {
            bytes += key.length + receipts.get().length;
        }
        return bytes;
    }

    /** Corrupt records are also pruned, which leaves dangling index entries. */
    private Optional<byte[]> read(ColumnFamily column, byte[] key) {
        try {
            return Optional.ofNullable(store.get(column, key));
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("pruned block {} was corrupt", Columns.toHeight(key), e);
            return Optional.empty();
        }
    }

    private static long removeLocations(WriteBatch batch, byte[] body, long height) {
        try {
            List<EncodedTransaction> transactions = BlockCodec.decodeBody(Bytes.wrap(body), MAX, MAX);
            int index = 0;
            long bytes = 0;
            for (EncodedTransaction transaction : transactions) {
                byte[] id = transaction.id().toArray();
                batch.delete(ColumnFamily.TRANSACTIONS, id);
                bytes += id.length + new Columns.Location(height, index++).encode().length;
            }
            return bytes;
        } catch (MalformedException e) {
            LOG.warn("pruned block {} was corrupt", height, e);
            return 0;
        }
    }
}
