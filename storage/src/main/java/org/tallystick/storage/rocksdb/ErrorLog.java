package org.tallystick.storage.rocksdb;

import org.rocksdb.InfoLogLevel;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.support.ThrottledLogger;

/**
 * Forwards RocksDB's errors to the host's log instead of a per-database log file. RocksDB starts that file with all its options
 * and keeps them in memory, which accounts for a quarter of an idle store's memory.
 */
final class ErrorLog extends org.rocksdb.Logger {
    private final ThrottledLogger log = SystemRuntime.newLogger(RocksDbStorage.class);

    ErrorLog() {
        super(InfoLogLevel.ERROR_LEVEL);
    }

    @Override
    protected void log(InfoLogLevel level, String message) {
        if (level != InfoLogLevel.HEADER_LEVEL) {
            log.error("RocksDB: {}", message);
        }
    }
}
