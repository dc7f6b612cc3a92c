package org.tallystick.internal.node.chain;

import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.tallystick.api.Retention;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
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

    private static final int MAX = Integer.MAX_VALUE;

    private final LedgerStore store;
    private final ChainReader reader;
    private final Retention retention;
    private final ConsumerCursors consumers;
    private final LongSupplier hostTime;
    private volatile Columns.Retained retained;

    /** @param hostTime caps the time by which blocks age, since the head may be dated in the future */
    Pruner(LedgerStore store, Retention retention, ConsumerCursors consumers, LongSupplier hostTime) {
        this.hostTime = hostTime;
        this.consumers = consumers;
        this.store = store;
        this.reader = new ChainReader(store);
        this.retention = retention;
        this.retained = Columns.Retained.read(store);
    }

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
        Columns.Retained next = retained.prunedBelow(retained.boundary(), alsoRemoved);
        LongPredicate isExpired =
                height -> !shouldRetain(retention, height, Optional.empty(), head) && !isHeld(retention, height, head);
        for (int i = 0; i < MAX_PER_BLOCK && isExpired.test(next.boundary()); i++) {
            next = pruneLowest(batch, next, isExpired);
        }
        return update(batch, next);
    }

    /** Moves the boundary past its block, which has expired, or past all expired heights of the gap that starts there. */
    Columns.Retained pruneLowest(WriteBatch batch, Columns.Retained before, LongPredicate isExpired) {
        long low = before.boundary() + 1;
        long high = before.gaps().nextOutside(before.boundary());
        if (high < low) {
            return before.prunedBelow(low, remove(batch, before.boundary()));
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (isExpired.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return before.prunedBelow(low, 0);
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
        long now = Math.min(head.timestamp(), hostTime.getAsLong());
        return now - header.timestamp() <= policy.age().get().toMillis();
    }

    /** Returns whether a consumer needs an expired block, and it is among the newest that the policy's grace covers. */
    boolean isHeld(Retention policy, long height, BlockHeader head) {
        return height >= consumers.firstNeeded()
                && (policy.consumerGrace() >= head.height() - height
                        || shouldRetain(policy, height + policy.consumerGrace(), Optional.empty(), head));
    }

    /** Adds the record of the stored blocks to a batch that changes them. Returns a callback to run after the commit. */
    Runnable update(WriteBatch batch, Columns.Retained next) {
        if (!next.equals(retained)) {
            batch.put(ColumnFamily.META, Columns.RETAINED, next.encode());
        }
        return () -> retained = next;
    }

    /**
     * Returns the header at a height or, if it is corrupt or missing, the next intact one above. If that header is too old, so
     * is the block.
     */
    private BlockHeader header(long height, BlockHeader head) {
        for (long at = height; at < head.height(); at++) {
            long here = at;
            Optional<BlockHeader> header = StorageException.unlessCorrupt(() -> reader.header(here)
                    .or(() -> reader.first(ColumnFamily.HEADERS, here).flatMap(reader::header)));
            if (header.isPresent()) {
                return header.get();
            }
        }
        return head;
    }

    /** Adds the deletion of a block to a batch, and returns its size in bytes. */
    private long remove(WriteBatch batch, long height) {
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
