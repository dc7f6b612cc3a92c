package org.tallystick.storage.rocksdb;

import org.rocksdb.InfoLogLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes RocksDB's errors on to the host's log, in place of a file for each database. RocksDB begins that file with all its options
 * and keeps them in memory, which is a quarter of what an idle store needs.
 */
final class ErrorLog extends org.rocksdb.Logger {
    private static final Logger LOG = LoggerFactory.getLogger(RocksDbStorage.class);

    ErrorLog() {
        super(InfoLogLevel.ERROR_LEVEL);
    }

    @Override
    protected void log(InfoLogLevel level, String message) {
        if (level != InfoLogLevel.HEADER_LEVEL) {
            LOG.error("RocksDB: {}", message);
        }
    }
}
