package org.tallystick.spi.storage;

import java.util.Map;

/**
 * Returns the space of deleted data to the file system, for a store that does not do so by itself when it is idle. The node calls
 * it on a background thread, one pass at a time, and pauses between the steps. Commits and reads continue meanwhile.
 *
 * <p>A pass never changes what the store or one of its snapshots returns, and may be abandoned or crash at any point.
 */
public interface StoreCompactor {
    /** How much work a pass may do for the space that it frees. */
    enum Effort {
        /** Blocks are being committed. The bytes written must be at most proportional to the bytes or files freed. */
        ROUTINE,
        /** Like ROUTINE, on an idle ledger. Buffers and logs that only speed up commits may also be freed. */
        IDLE,
        /** An operator waits for the space. */
        FULL
    }

    /** The outcome of a step. */
    enum Progress {
        /** Further steps follow. */
        MORE,
        /** Another store is using a shared resource. Repeat the step later. */
        BUSY,
        /** An open snapshot still contains the deleted data. Repeat the step later. */
        PINNED,
        /** The pass is over, but has skipped work for lack of temporary disk space. */
        NO_SPACE,
        /** The pass is over. */
        DONE
    }

    /** One pass over the store. It holds no resources between steps. Not thread-safe. */
    @FunctionalInterface
    interface Pass {
        /**
         * Does a part of the work, whose size does not grow with the store. May block for seconds.
         *
         * @throws StorageException of kind IO, CORRUPT or CLOSED
         */
        Progress step();
    }

    /**
     * Plans a pass over what has been deleted so far. May block.
     *
     * @param emptyRanges bounded key ranges whose rows the caller has deleted and will not read again. A store opened
     *     {@linkplain Storage#openForPruning for pruning} may drop any row that is left in them
     * @throws StorageException of kind IO, CORRUPT or CLOSED
     */
    Pass start(Effort effort, Map<ColumnFamily, StoreReader.Range> emptyRanges);

    /** Makes a running step and all later ones fail soon, before the store is closed. Thread-safe and idempotent; never blocks. */
    void cancel();
}
