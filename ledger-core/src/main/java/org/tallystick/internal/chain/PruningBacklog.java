package org.tallystick.internal.chain;

import java.util.Map;
import java.util.Optional;
import org.tallystick.api.Retention;
import org.tallystick.model.BlockHeader;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader.Range;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The expired blocks and historical state of a chain, as of one head. New blocks prune only a little, so this deletes the rest
 * in atomic batches of bounded size. Confined to the thread that extends the chain.
 */
public final class PruningBacklog {
    /** A batch ends with the block that reaches one of these limits, so that it delays the next block only briefly. */
    private static final int MAX_BLOCKS = 256;

    private static final long MAX_BYTES = 1 << 20;
    private static final int MAX_STATE_ROWS = 4_096;

    private final FinalChain chain;
    private final LedgerStore store;
    private final Retention retention;
    private final boolean isExhaustive;
    private final BlockHeader head;

    /** Blocks from before a snapshot sync are deleted from here upwards. Their genesis block marks them, and is deleted last. */
    private long orphansFrom = 1;

    private boolean hasOrphans;
    private long stateLimit = -1; // fixed once the blocks are deleted, so that new blocks do not prolong the work
    private boolean isHeld;

    PruningBacklog(FinalChain chain, LedgerStore store, Retention retention, boolean isExhaustive) {
        this.chain = chain;
        this.store = store;
        this.retention = retention;
        this.isExhaustive = isExhaustive;
        this.head = chain.head().header();
        this.hasOrphans = !retention.keepsAllBlocks()
                && chain.retainedFrom() > 0
                && chain.pruner().hasBody(0);
    }

    /**
     * Commits the next batch, and returns false if there was none.
     *
     * @param neededFrom blocks from this height on are retained, whatever the policy
     */
    public boolean deleteNext(long neededFrom) {
        isHeld = false;
        return deleteOrphans(neededFrom) || deleteBlocks(neededFrom) || deleteHistoricalState();
    }

    /** Returns whether the last call has retained expired blocks because they are needed. */
    public boolean isHeld() {
        return isHeld;
    }

    /** Returns the key ranges that have no rows any more. */
    public Map<ColumnFamily, Range> emptyRanges() {
        if (retention.keepsAllBlocks()) {
            return Map.of();
        }
        Range range = hasOrphans
                ? new Range(Columns.height(1), Columns.height(orphansFrom))
                : new Range(Columns.height(0), Columns.height(chain.retainedFrom()));
        Range ofHistory = new Range(Columns.height(0), Columns.height(chain.retainedFrom()));
        return Map.of(ColumnFamily.BODIES, range, ColumnFamily.RECEIPTS, range, ColumnFamily.KEY_WRITES, ofHistory);
    }

    private boolean isExpired(long height, long neededFrom) {
        if (chain.pruner().shouldRetain(retention, height, Optional.empty(), head)) {
            return false;
        }
        isHeld |= height >= neededFrom;
        return height < neededFrom;
    }

    /** Deletes the blocks below the pruning boundary that a node without pruning has retained when it installed a snapshot. */
    private boolean deleteOrphans(long neededFrom) {
        WriteBatch batch = new WriteBatch();
        long bytes = 0;
        for (int count = 0; hasOrphans && count < MAX_BLOCKS && bytes < MAX_BYTES; count++) {
            long height = chain.pruner()
                    .firstBody(orphansFrom)
                    .filter(first -> first < chain.retainedFrom())
                    .orElse(0L);
            if (!isExpired(height, neededFrom)) {
                break;
            }
            bytes += chain.pruner().remove(batch, height);
            hasOrphans = height > 0;
            orphansFrom = height + 1;
        }
        return commit(batch, chain.retainedFrom(), bytes, () -> {});
    }

    private boolean deleteBlocks(long neededFrom) {
        WriteBatch batch = new WriteBatch();
        long first = chain.retainedFrom();
        long from = first;
        long bytes = 0;
        while (from - first < MAX_BLOCKS && bytes < MAX_BYTES && isExpired(from, neededFrom)) {
            bytes += chain.pruner().remove(batch, from++);
        }
        return commit(batch, from, bytes, () -> {});
    }

    private boolean deleteHistoricalState() {
        StateHistory history = chain.stateHistory();
        long height = chain.head().height();
        if (stateLimit < 0) {
            stateLimit = retention.oldState() ? history.lowest(height, chain.retainedFrom()) : height;
        }
        WriteBatch batch = new WriteBatch();
        StateHistory.Step step = history.sweep(batch, stateLimit, height, MAX_STATE_ROWS, isExhaustive);
        return commit(batch, chain.retainedFrom(), step.removedBytes(), step.committed());
    }

    private boolean commit(WriteBatch batch, long retainedFrom, long removedBytes, Runnable committed) {
        if (batch.changes().isEmpty()) {
            return false;
        }
        Runnable moved = chain.pruner().moveBoundary(batch, retainedFrom, removedBytes);
        chain.excludingViews(() -> {
            store.commit(batch);
            moved.run();
            committed.run();
        });
        return true;
    }
}
