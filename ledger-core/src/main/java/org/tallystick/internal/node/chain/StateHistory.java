package org.tallystick.internal.node.chain;

import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * Historical state: stores the previous values of changed keys, and prunes them when the retention policy no longer requires
 * them. Both happen in the block's write batch. A single thread extends it; any thread may query its lowest height.
 *
 * <p>Rows are indexed by key, not by height, so pruning is an incremental full scan that advances with each new block. A scan
 * starts only when the expired heights reach half the number of retained ones. Expired rows therefore stay fewer than live
 * rows, and about three rows are scanned per row written. A scan skips corrupt rows and their neighbours.
 */
final class StateHistory {
    private static final ThrottledLogger LOG = ThrottledLogger.of(StateHistory.class);
    private static final int ROWS_SCANNED_PER_CHANGE = 4;
    private static final int ROWS_SCANNED_PER_BLOCK = 256;

    private final LedgerStore store;
    private final boolean enabled;
    private volatile StateHistoryExtent extent;

    /** The result of extending a batch: the bytes that it prunes, and a callback to run after the commit. */
    record Step(long removedBytes, Runnable committed) {}

    private StateHistory(LedgerStore store, boolean enabled, StateHistoryExtent extent) {
        this.store = store;
        this.enabled = enabled;
        this.extent = extent;
    }

    /**
     * Resumes from the store's last block, or restarts the history there if blocks were written without it.
     *
     * @param enabled if false, existing rows are pruned gradually
     */
    static StateHistory open(LedgerStore store, boolean enabled, long head) {
        StateHistoryExtent found = StateHistoryExtent.read(store);
        return new StateHistory(store, enabled, enabled && found.upTo() != head ? found.restartAt(head) : found);
    }

    boolean hasRows() {
        return extent.rows() > 0;
    }

    /** Returns the lowest height whose post-state can be queried, given the head and the lowest retained block. */
    long lowest(long head, long blocksFrom) {
        return enabled ? extent.lowest(blocksFrom) : head;
    }

    /**
     * Adds the previous values for new blocks, and the deletion of some expired rows, to the batch.
     *
     * @param before the state before the first new block
     * @param head the height of the last new block
     * @param blocksFrom the lowest height whose block is retained
     */
    Step extend(WriteBatch batch, StateChanges changes, StateReads before, long head, long blocksFrom) {
        if (!enabled && extent.rows() == 0) {
            return new Step(0, () -> {});
        }
        Draft draft = new Draft(batch, extent);
        if (enabled) {
            changes.superseded(before, draft::add);
        }
        draft.sweep(
                store,
                lowest(head, blocksFrom),
                head,
                ROWS_SCANNED_PER_BLOCK + ROWS_SCANNED_PER_CHANGE * changes.size(),
                /* isForced= */ false);
        StateHistoryExtent next = draft.next(enabled ? head : extent.upTo());
        batch.put(ColumnFamily.META, StateHistoryExtent.KEY, next.encode());
        return new Step(draft.removedBytes, () -> extent = next);
    }

    /**
     * Adds the next part of a scan to a batch without blocks. Adds nothing once no scan is needed for the rows up to a height.
     *
     * @param isForced whether to start a scan even if few rows have expired
     */
    Step sweep(WriteBatch batch, long limit, long head, int maxRows, boolean isForced) {
        Draft draft = new Draft(batch, extent);
        boolean hasExpiredRows = extent.rows() > 0 && extent.sweep().done() < limit;
        if (!hasExpiredRows || !draft.sweep(store, limit, head, maxRows, isForced)) {
            return new Step(0, () -> {});
        }
        StateHistoryExtent next = draft.next(extent.upTo());
        batch.put(ColumnFamily.META, StateHistoryExtent.KEY, next.encode());
        return new Step(draft.removedBytes, () -> extent = next);
    }

    /** The pending update of the extent in one batch. */
    private static final class Draft {
        private final WriteBatch batch;
        private final StateHistoryExtent now;
        private long rows;
        private long sum;
        private long removedBytes;
        private StateHistoryExtent.Sweep sweep;

        Draft(WriteBatch batch, StateHistoryExtent now) {
            this.batch = batch;
            this.now = now;
            this.rows = now.rows();
            this.sum = now.sum();
            this.sweep = now.sweep();
        }

        void add(HashedKey key, long height, Bytes before) {
            byte[] row = StateHistoryValues.key(key.hash(), height);
            byte[] value = StateHistoryValues.value(before);
            batch.put(ColumnFamily.OLD_STATE, row, value);
            rows++;
            sum += StateHistoryValues.rowChecksum(row, value);
        }

        /**
         * Continues the current scan, or starts one if it is due.
         *
         * @param limit rows up to this height are expired
         * @param maxRows maximum number of rows to scan
         * @return whether any row was scanned
         */
        boolean sweep(LedgerStore store, long limit, long head, int maxRows, boolean isForced) {
            boolean due = now.rows() > 0 && limit - sweep.done() >= Math.max(1, (head - limit) / 2);
            if (!sweep.isInProgress() && (due || isForced)) {
                sweep = sweep.start(limit);
            }
            if (!sweep.isInProgress()) {
                return false;
            }
            byte[][] reached = {sweep.cursor()};
            boolean corrupt = false;
            byte[] next;
            try {
                next = remove(store, maxRows, reached);
            } catch (StorageException e) {
                e.requireCorrupt();
                LOG.warn("historical state cannot be read and is not removed", e);
                corrupt = true;
                next = StateHistoryExtent.Sweep.skipPast(reached[0]);
            }
            sweep = sweep.resumeAt(next);
            if (!corrupt && sweep.done() == head) { // no rows remain, even if some were lost
                rows = 0;
                sum = 0;
            }
            return true;
        }

        /** Removes the expired rows among the next ones, records its progress, and returns the cursor to resume from. */
        private byte[] remove(LedgerStore store, int maxRows, byte[][] reached) {
            int[] seen = new int[1];
            byte[][] next = {StateHistoryExtent.Sweep.NO_CURSOR};
            store.scan(ColumnFamily.OLD_STATE, sweep.cursor(), null, (key, value) -> {
                if (seen[0]++ == maxRows) {
                    next[0] = key;
                    return false;
                }
                if (StateHistoryValues.heightIn(key) <= sweep.limit()) {
                    batch.delete(ColumnFamily.OLD_STATE, key);
                    rows--;
                    sum -= StateHistoryValues.rowChecksum(key, value);
                    removedBytes += key.length + value.length;
                }
                reached[0] = key;
                return true;
            });
            return next[0];
        }

        StateHistoryExtent next(long upTo) {
            return new StateHistoryExtent(now.from(), upTo, sweep, rows, sum & Long.MAX_VALUE);
        }
    }
}
