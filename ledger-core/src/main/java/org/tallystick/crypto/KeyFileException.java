package org.tallystick.crypto;

import org.tallystick.model.LedgerException;

/**
 * Thrown when a key file cannot be created or opened. The message names the file and the remedy.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Check the path, the passphrase and the file's permissions.
 */
public final class KeyFileException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** The machine-readable kind of failure. */
    public enum Kind {
        /** The file does not exist or does not contain the key. */
        NOT_FOUND,
        /** The file already exists; key files are never overwritten. */
        EXISTS,
        /** The passphrase is wrong, or the file was modified. */
        WRONG_PASSPHRASE,
        /** The file is not a key file, is corrupt, or uses unsupported protection. */
        CORRUPT,
        /** The file is readable or writable by users other than its owner. */
        PERMISSIONS,
        /** The disk is full, read-only or failing, or the directory is missing. */
        IO
    }

    private final Kind kind;

    KeyFileException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    KeyFileException(Kind kind, String message) {
        this(kind, message, null);
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }
}
