package org.tallystick.storage.rocksdb;

import org.rocksdb.InfoLogLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards RocksDB's errors to the host's log instead of a per-database log file. RocksDB starts that file with all its options
 * and keeps them in memory, which accounts for a quarter of an idle store's memory.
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
