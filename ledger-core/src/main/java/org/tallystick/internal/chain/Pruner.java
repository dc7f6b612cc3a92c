package org.tallystick.internal.chain;

import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

/**
 * Removes the transactions, receipts and index entries of blocks that the retention no longer asks for, a few with each
 * new block and in the same batch, so that a crash leaves nothing half removed. For the thread that extends the chain.
 */
final class Pruner {
    private static final Logger LOG = LoggerFactory.getLogger(Pruner.class);

    /** The most old blocks removed with each new one: a shorter retention takes effect gradually. */
    static final int MAX_PER_BLOCK = 4;

    private static final int MAX_PER_BATCH = 16;

    private static final int MAX = Integer.MAX_VALUE;

    private final LedgerStore store;
    private final ChainReader reader;
    private final Retention retention;
    private volatile Columns.Kept kept;

    Pruner(LedgerStore store, Retention retention) {
        this.store = store;
        this.reader = new ChainReader(store);
        this.retention = retention;
        this.kept = Columns.Kept.read(store);
    }

    /** The lowest height of which everything is kept, and how much was removed below it. */
    Columns.Kept kept() {
        return kept;
    }

    /**
     * Adds to the batch of a new last block what removes old ones.
     *
     * @param alsoRemoved how many bytes of old state go with the same batch
     * @return to be run once the batch has been committed
     */
    Runnable prune(WriteBatch batch, BlockHeader head, long alsoRemoved) {
        Columns.Kept next = new Columns.Kept(kept.from(), kept.removedBytes() + alsoRemoved);
        for (int i = 0; i < MAX_PER_BLOCK && !wants(next.from(), Optional.empty(), head); i++) {
            next = new Columns.Kept(next.from() + 1, next.removedBytes() + remove(batch, next.from()));
        }
        Columns.Kept after = next;
        if (!after.equals(kept)) {
            batch.put(ColumnFamily.META, Columns.KEPT, after.encode());
        }
        return () -> kept = after;
    }

    /** Removes what is kept of all blocks up to a height, in batches of its own, unless everything is to be kept. */
    void removeUpTo(long height) {
        while (!retention.keepsAllBlocks() && kept.from() <= height) {
            WriteBatch batch = new WriteBatch();
            Columns.Kept next = kept;
            for (int i = 0; i < MAX_PER_BATCH && next.from() <= height; i++) {
                next = new Columns.Kept(next.from() + 1, next.removedBytes() + remove(batch, next.from()));
            }
            store.commit(batch.put(ColumnFamily.META, Columns.KEPT, next.encode()));
            kept = next;
        }
    }

    /**
     * Whether a block is to be kept as a whole, also one that is not here yet; that is judged by the one above it, so the
     * lowest that is wanted may be a little too old.
     */
    boolean wants(long height, Optional<BlockHeader> above, BlockHeader head) {
        if (retention.keepsAllBlocks()
                || height > head.height() - retention.blocks().orElse(Retention.MIN_BLOCKS)) {
            return true;
        }
        if (retention.age().isEmpty()) {
            return false;
        }
        BlockHeader header = above.orElseGet(() -> header(height, head));
        return head.timestamp() - header.timestamp() <= retention.age().get().toMillis();
    }

    /** Lowers the height from which everything is kept, since older blocks were restored. */
    Runnable lower(WriteBatch batch, long from) {
        Columns.Kept lower = new Columns.Kept(from, kept.removedBytes());
        batch.put(ColumnFamily.META, Columns.KEPT, lower.encode());
        return () -> kept = lower;
    }

    /**
     * The header at a height, or if it is damaged or not here the next one above that is not: where that is too old, the
     * block is.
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

    private long remove(WriteBatch batch, long height) {
        byte[] key = Columns.height(height);
        Optional<byte[]> body = read(ColumnFamily.BODIES, key);
        Optional<byte[]> receipts = read(ColumnFamily.RECEIPTS, key);
        batch.delete(ColumnFamily.BODIES, key);
        batch.delete(ColumnFamily.RECEIPTS, key);
        long bytes = 0;
        if (body.isPresent()) {
            bytes += key.length + body.get().length + removePlaces(batch, body.get(), height);
        }
        if (receipts.isPresent()) {
            bytes += key.length + receipts.get().length;
        }
        return bytes;
    }

    /** What is damaged goes, too; then entries in the index stay, which lead to nothing. */
    private Optional<byte[]> read(ColumnFamily column, byte[] key) {
        try {
            return Optional.ofNullable(store.get(column, key));
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("pruned block {} was damaged", Columns.toHeight(key), e);
            return Optional.empty();
        }
    }

    private static long removePlaces(WriteBatch batch, byte[] body, long height) {
        try {
            List<EncodedTransaction> transactions = BlockCodec.decodeBody(Bytes.wrap(body), MAX, MAX);
            int index = 0;
            long bytes = 0;
            for (EncodedTransaction transaction : transactions) {
                byte[] id = transaction.id().toArray();
                batch.delete(ColumnFamily.TRANSACTIONS, id);
                bytes += id.length + new Columns.Place(height, index++).encode().length;
            }
            return bytes;
        } catch (MalformedException e) {
            LOG.warn("pruned block {} was damaged", height, e);
            return 0;
        }
    }
}
