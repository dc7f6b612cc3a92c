package org.tallystick.spi.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * A pluggable storage backend for one ledger. Constructors must not perform I/O. An instance can be reopened after its store is
 * closed, and retains its data.
 */
public interface Storage {
    /**
     * Opens or creates the store, without destroying any data. May block. Completed commits and appends survive a crash;
     * interrupted writes are either fully present or absent. Releases all resources on failure.
     *
     * @param chainId the chain that is expected; recorded when the store is created
     * @param schemaVersion the layout that the caller writes; recorded when the store is created
     * @throws StorageException of kind LOCKED, WRONG_CHAIN (naming both chains), WRONG_SCHEMA (naming both versions),
     *     CORRUPT or IO
     */
    LedgerStore open(Hash chainId, int schemaVersion);

    /**
     * Opens an existing store for a check, and changes nothing on the medium, even if the store is corrupt or was not closed.
     * {@link #open} fails until the result is closed. May block. The default calls {@code open}; override it if opening
     * writes, for example to recover from a crash.
     *
     * @throws StorageException as {@code open} does
     */
    default ReadOnlyStore openReadOnly(Hash chainId, int schemaVersion) {
        LedgerStore store = open(chainId, schemaVersion);
        try {
            return new ReadOnlyStore(store.snapshot(), List.of(), store::close);
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    /**
     * Like {@link #open}, for a caller that only deletes and {@linkplain LedgerStore#compactor compacts}, on one thread. It should
     * work on a full medium and at a quota, for example by releasing space that was reserved. The default calls {@code open}.
     */
    default LedgerStore openForPruning(Hash chainId, int schemaVersion) {
        return open(chainId, schemaVersion);
    }

    /**
     * Tests whether the medium is writable, by writing, syncing and deleting about as much data as opening may need. May block.
     * May be called while a store is open or failed, and does not affect it. The default does nothing, leaving errors to
     * surface on opening.
     *
     * @throws StorageException of kind IO if the medium is not writable
     */
    default void probe() {}

    /**
     * Returns the file or directory that holds the store, if any; performs no I/O. A node without a writable key directory keeps
     * its {@link SigningWatermark} next to it by default.
     */
    default Optional<Path> location() {
        return Optional.empty();
    }

    /**
     * Quarantines a corrupt store, so that the next open creates a new one. Retains the vote journal and deletes nothing. The
     * store must be closed. May block.
     *
     * @param chainId the stored chain
     * @return a description of the quarantine location. Empty, with nothing changed, if quarantine is unsupported, the votes
     *     are also corrupt, or an earlier quarantine still awaits inspection by an operator
     * @throws StorageException of kind LOCKED if the store is open, or IO
     */
    default Optional<String> quarantine(Hash chainId) {
        return Optional.empty();
    }

    /**
     * Opens a {@linkplain #quarantine quarantined} store read-only, even while the live store is open. Reading a corrupt record
     * throws CORRUPT. May block.
     *
     * @return empty when none is quarantined, or it cannot be read
     * @throws StorageException of kind IO
     */
    default Optional<LedgerStore.Snapshot> openQuarantined(Hash chainId, int schemaVersion) {
        return Optional.empty();
    }
}
