package org.tallystick.spi.storage;

import java.util.List;

/**
 * The write-ahead log of a validator's own votes. It is separate from the block store, so that block writes never delay a vote.
 *
 * <p>Methods may block and are called by one thread at a time. Only closing the store may happen concurrently.
 */
public interface VoteJournal {
    /**
     * A journal record.
     *
     * @param position the record's logical position, for {@link #discardBelow}; increases over time, but not necessarily
     *     between consecutive records
     * @param data the payload, 1 to {@link #MAX_RECORD} bytes; must not be modified afterwards
     */
    @SuppressWarnings("ArrayRecordComponent") // compared nowhere
    record Entry(long position, byte[] data) {
        /** Checks the size. */
        public Entry {
            if (data.length == 0 || data.length > MAX_RECORD) {
                throw new IllegalArgumentException(
                        "a journal record has 1 to " + MAX_RECORD + " bytes, not " + data.length);
            }
        }
    }

    /** The maximum record size in bytes. */
    int MAX_RECORD = 40 << 20;

    /**
     * Returns all retained records in append order. All returned records are durable, and the caller owns their arrays.
     *
     * <p>A torn write that was never reported durable is dropped, with everything after it. Records discarded shortly before a
     * crash may reappear.
     *
     * @throws StorageException of kind CORRUPT if a durable record is corrupt or missing, or of kind IO or CLOSED
     */
    List<Entry> replay();

    /**
     * Appends records in order; an empty list is a no-op. On return, the records survive a process or machine crash. After an
     * exception, {@link #replay} on the reopened store returns a prefix of them, which may be empty or complete.
     *
     * @throws StorageException of kind IO, CORRUPT or CLOSED; after IO or CORRUPT the journal rejects everything with
     *     kind IO until the store is opened again
     */
    void append(List<Entry> entries);

    /**
     * Allows records below {@code position} to be discarded. The journal discards from the oldest record and stops at the first
     * that is not below the position; it may defer some until a later call. The last record is always retained, so a used
     * journal is never empty.
     *
     * @throws StorageException as {@link #append} does
     */
    void discardBelow(long position);
}
