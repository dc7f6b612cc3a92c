package org.tallystick.internal.node.chain;

import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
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

    private long stateLimit = -1; // fixed once the blocks are deleted, so that new blocks do not prolong the work
    private boolean isHeld;

    PruningBacklog(FinalChain chain, LedgerStore store, Retention retention, boolean isExhaustive) {
        this.chain = chain;
        this.store = store;
        this.retention = retention;
        this.isExhaustive = isExhaustive;
        this.head = chain.head().header();
    }

    /** Commits the next batch, and returns false if there was none. */
    public boolean deleteNext() {
        isHeld = false;
        return deleteBlocks() || deleteHistoricalState();
    }

    /** Returns whether the last call has retained expired blocks for a consumer. */
    public boolean isHeld() {
        return isHeld;
    }

    /** Returns the key ranges that have no rows any more. */
    public Map<ColumnFamily, Range> emptyRanges() {
        if (retention.keepsAllBlocks()) {
            return Map.of();
        }
        Range range = new Range(Columns.height(0), Columns.height(chain.pruningBoundary()));
        return Map.of(ColumnFamily.BODIES, range, ColumnFamily.RECEIPTS, range, ColumnFamily.KEY_WRITES, range);
    }

    private boolean isExpired(long height) {
        if (chain.pruner().shouldRetain(retention, height, Optional.empty(), head)) {
            return false;
        }
        boolean isNeeded = chain.pruner().isHeld(retention, height, head);
        isHeld |= isNeeded;
        return !isNeeded;
    }

    private boolean deleteBlocks() {
        WriteBatch batch = new WriteBatch();
        Columns.Retained next = chain.pruner().retained();
        long maxRemoved = next.removedBytes() + MAX_BYTES;
        LongPredicate isExpired = this::isExpired;
        for (int i = 0; i < MAX_BLOCKS && next.removedBytes() < maxRemoved && isExpired.test(next.boundary()); i++) {
            next = chain.pruner().pruneLowest(batch, next, isExpired);
        }
        return commit(batch, next, () -> {});
    }

    private boolean deleteHistoricalState() {
        StateHistory history = chain.stateHistory();
        long height = chain.head().height();
        if (stateLimit < 0) {
            stateLimit = retention.oldState() ? history.lowest(height, chain.pruningBoundary()) : height;
        }
        WriteBatch batch = new WriteBatch();
        StateHistory.Step step = history.sweep(batch, stateLimit, height, MAX_STATE_ROWS, isExhaustive);
        Columns.Retained retained = chain.pruner().retained();
        return commit(batch, retained.prunedBelow(retained.boundary(), step.removedBytes()), step.committed());
    }

    private boolean commit(WriteBatch batch, Columns.Retained next, Runnable committed) {
        Runnable moved = chain.pruner().update(batch, next);
        if (batch.changes().isEmpty()) {
            return false;
        }

        chain.excludingViews(() -> {
            store.commit(batch);
            moved.run();
            committed.run();
        });
        return true;
    }
}
