package org.tallystick.spi.storage;

import java.util.List;

/**
 * A store that is open for reading only; see {@link Storage#openReadOnly}. Thread-safe.
 *
 * @param snapshot the records, as {@link Storage#open} would recover them
 * @param corruption describes corruption that no read reveals, such as commits that a log has lost, or corrupt votes
 * @param release frees what the snapshot does not own, such as a lock; idempotent
 */
public record ReadOnlyStore(LedgerStore.Snapshot snapshot, List<String> corruption, Runnable release)
        implements AutoCloseable {
    /** Copies the list. */
    public ReadOnlyStore {
        corruption = List.copyOf(corruption);
    }

    @Override
    public void close() {
        try {
            snapshot.close();
        } finally {
            release.run();
        }
    }
}
