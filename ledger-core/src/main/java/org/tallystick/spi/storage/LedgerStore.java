package org.tallystick.spi.storage;

import java.util.List;
import java.util.Optional;

/**
 * An ordered key-value store with column families, atomic batches and a separate vote journal. Thread-safe; batches are applied
 * serially, and block neither reads nor the journal.
 *
 * <p>Every method but {@link #compactor()}, {@link #warnings()} and {@link #close()} throws a {@link StorageException} of kind CLOSED once the store is closed.
 */
public interface LedgerStore extends StoreReader, AutoCloseable {
    /**
     * Commits a batch atomically; an empty batch is a no-op. On return, it is visible to subsequent reads and survives a
     * process or machine crash, and the caller may reuse its arrays.
     *
     * <p>A receipt waits for this call. An implementation may therefore only log the batch and apply it later, provided that all
     * reads include it and {@link Storage#open} replays it.
     *
     * <p>After a {@link StorageException}, readers see none of the batch, but after reopening it may be either fully present or
     * absent. Until reopened, the store rejects commits with kind IO, so that nothing depends on an indeterminate write. Reads
     * still work.
     *
     * @throws StorageException of kind IO, CORRUPT or CLOSED
     */
    void commit(WriteBatch batch);

    /**
     * Returns a cheap point-in-time snapshot. Close it promptly, because it prevents overwritten data from being reclaimed.
     * Open snapshots are closed with the store.
     */
    Snapshot snapshot();

    /** Returns this node's vote journal, always the same instance. */
    VoteJournal journal();

    /** Returns the approximate storage size of the store and journal, in bytes. May block. */
    long sizeInBytes();

    /**
     * Returns warnings for the node's health, each with its remedy, such as that opening could not recover durable commits.
     * Called frequently, also after closing; must be fast and must not throw. The default is empty.
     */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns the store's compactor, always the same instance. The default is empty, for a store that frees space on deletion. */
    default Optional<StoreCompactor> compactor() {
        return Optional.empty();
    }

    /**
     * Closes the journal, all snapshots and the store, and releases the location for the next {@link Storage#open}. Waits for
     * calls in progress; running scans abort with kind CLOSED. Idempotent and thread-safe, but must not be called from a
     * {@link StoreReader.Visitor}.
     */
    @Override
    void close();

    /** A consistent, thread-safe view. Throws with kind CLOSED once closed. */
    interface Snapshot extends StoreReader, AutoCloseable {
        /** Releases the view's resources. Idempotent, and safe to call after the store is closed. */
        @Override
        void close();
    }
}
