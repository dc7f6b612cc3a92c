package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.tallystick.spi.storage.StorageException;

/** Maps failures of RocksDB and of files to {@link StorageException}. */
final class Failures {
    private Failures() {}

    static StorageException of(String doing, Path directory, RocksDBException cause) {
        StorageException.Kind kind = kind(cause);
        String what = cause.getMessage();
        String reason = kind == StorageException.Kind.IO ? Directories.reason(directory, what) : what;
        return new StorageException(kind, doing + " " + directory + ": " + reason, cause);
    }

    static StorageException of(String doing, Path path, IOException cause) {
        // The message of a file system exception is often no more than the path; its class says what happened.
        String what = cause.getMessage() == null
                ? cause.toString()
                : cause.getClass().getSimpleName() + ": " + cause.getMessage();
        String reason = Directories.reason(path, what);
        return new StorageException(StorageException.Kind.IO, doing + " " + path + ": " + reason, cause);
    }

    static StorageException closed(String what) {
        return new StorageException(StorageException.Kind.CLOSED, what + " has been closed");
    }

    private static StorageException.Kind kind(RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        if (message.contains("While lock file") || message.contains("lock hold by current process")) {
            return StorageException.Kind.LOCKED; // by an owner that the directory lock did not detect
        }
        Status status = cause.getStatus();
        if (status == null) {
            return StorageException.Kind.IO;
        }
        return switch (status.getCode()) {
            case Corruption, InvalidArgument, NotSupported, NotFound -> StorageException.Kind.CORRUPT;
            case IOError -> isFileMissing(status) ? StorageException.Kind.CORRUPT : StorageException.Kind.IO;
            default -> StorageException.Kind.IO;
        };
    }

    /**
     * A missing database file is not a transient I/O error. The system's message for it is localized, and the Java API has no name
     * for its subcode. The other subcodes without a name belong to features that the store does not use.
     */
    private static boolean isFileMissing(Status status) {
        return status.getSubCode() == Status.SubCode.Undefined;
    }
}
