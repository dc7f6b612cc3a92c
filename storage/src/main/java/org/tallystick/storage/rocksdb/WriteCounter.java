package org.tallystick.storage.rocksdb;

/** Accumulates the {@link WriteCounts} of a storage. Thread-safe. */
final class WriteCounter {
    private long logAppends;
    private long databaseWrites;
    private long databaseRows;

    synchronized void countAppend() {
        logAppends++;
    }

    synchronized void countWrite(int rows) {
        databaseWrites++;
        databaseRows += rows;
    }

    synchronized WriteCounts counts() {
        return new WriteCounts(logAppends, databaseWrites, databaseRows);
    }
}
