package org.tallystick.crypto;

import org.tallystick.model.LedgerException;

/** Thrown when a key file cannot be created or opened. The message names the file and the remedy. */
public final class KeyFileException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** The machine-readable kind of failure. */
    public enum Kind {
        /** There is no such file, or no such key in it. */
        NOT_FOUND,
        /** There is a file already, which is never overwritten. */
        EXISTS,
        /** The passphrase is wrong, or the file was modified. */
        WRONG_PASSPHRASE,
        /** The file is not a key file, is corrupt, or uses unsupported protection. */
        CORRUPT,
        /** Others than the owner may read or change the file. */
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
