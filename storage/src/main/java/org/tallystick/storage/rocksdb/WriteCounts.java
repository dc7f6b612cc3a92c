package org.tallystick.storage.rocksdb;

import org.tallystick.support.Experimental;

/**
 * What the commits of a {@link RocksDbStorage} have written, excluding its vote journal. Each append and each write is synced.
 *
 * @param logAppends the batches that were appended to the commit log
 * @param databaseWrites the writes to RocksDB, each with one large batch or many small ones
 * @param databaseRows the puts and deletes in those writes
 */
@Experimental
public record WriteCounts(long logAppends, long databaseWrites, long databaseRows) {}
