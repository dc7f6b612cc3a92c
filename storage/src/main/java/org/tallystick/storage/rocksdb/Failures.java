package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.tallystick.spi.storage.StorageException;

/** Maps failures of RocksDB and of files to {@link StorageException}. */
final class Failures {
    private static final Pattern PATH = Pattern.compile("\\S*[/\\\\]\\S*");
    private static final Pattern DATABASE_FILE = Pattern.compile("[/\\\\](\\d+\\.(?:sst|log)|MANIFEST-\\d+)\\b");

    /** RocksDB also reports a format, a block layout, a manifest entry or a compression that it does not know as corruption. */
    private static final Pattern UNSUPPORTED = Pattern.compile(
            "(?i)unsupported|not supported|unknown (?:\\w+ )?tag|unknown checksum type|bad block contents");

    private Failures() {}

    static StorageException of(String doing, Path directory, RocksDBException cause) {
        StorageException.Kind kind = kind(cause, directory);
        String what = cause.getMessage();
        String reason = switch (kind) {
            case IO -> Directories.reason(directory, what);
            case WRONG_SCHEMA ->
                "RocksDB " + RocksDB.rocksdbVersion() + " does not support its format or options (" + what
                        + "). Use the versions of Tallystick and RocksDB that wrote it. If these are the ones, the file"
                        + " is damaged: restore a backup, or rename db to db.damaged to sync from peers";
            default ->
                missingFile(cause, directory)
                        .map(name -> "the file " + name + " is missing")
                        .orElse(what);
        };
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

    private static StorageException.Kind kind(RocksDBException cause, Path directory) {
        String message = String.valueOf(cause.getMessage());
        if (message.contains("While lock file") || message.contains("lock hold by current process")) {
            return StorageException.Kind.LOCKED; // by an owner that the directory lock did not detect
        }
        Status status = cause.getStatus();
        if (status == null) {
            return StorageException.Kind.IO;
        }
        return switch (status.getCode()) {
            case Corruption -> kindOfCorruption(cause, directory);
            case InvalidArgument, NotSupported -> StorageException.Kind.WRONG_SCHEMA;
            case NotFound -> StorageException.Kind.CORRUPT;
            case IOError -> isFileMissing(status) ? StorageException.Kind.CORRUPT : StorageException.Kind.IO;
            default -> StorageException.Kind.IO;
        };
    }

    private static StorageException.Kind kindOfCorruption(RocksDBException cause, Path directory) {
        String text = String.valueOf(cause.getMessage()).replace(directory.toString(), "");
        String words = PATH.matcher(text).replaceAll("");
        if (words.contains("IO error") && missingFile(cause, directory).isEmpty()) {
            return StorageException.Kind.IO;
        }
        return UNSUPPORTED.matcher(words).find() ? StorageException.Kind.WRONG_SCHEMA : StorageException.Kind.CORRUPT;
    }

    /** Returns a file that a failure names and that does not exist, in a database's directory or a store's. */
    private static Optional<String> missingFile(RocksDBException cause, Path directory) {
        return DATABASE_FILE
                .matcher(String.valueOf(cause.getMessage()))
                .results()
                .map(match -> match.group(1))
                .filter(name -> Files.notExists(directory.resolve(name))
                        && Files.notExists(directory.resolve("db").resolve(name)))
                .findFirst();
    }

    /**
     * A missing database file is not a transient I/O error. The system's message for it is localized, and the Java API has no name
     * for its subcode. The other subcodes without a name belong to features that the store does not use.
     */
    private static boolean isFileMissing(Status status) {
        return status.getSubCode() == Status.SubCode.Undefined;
    }
}
