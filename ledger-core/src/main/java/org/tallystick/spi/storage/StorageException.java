package org.tallystick.spi.storage;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.tallystick.model.LedgerException;

/**
 * An operation of the store has failed. After one from a commit or an append the caller must assume nothing about what was
 * written except what {@link LedgerStore#commit} and {@link VoteJournal#append} say of it; the way on is to close the store
 * and to open it again.
 */
public final class StorageException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure, for programs. */
    public enum Kind {
        /** Another process or instance has the storage open. Nothing was changed. */
        LOCKED,
        /** The storage belongs to another chain. Nothing was changed. */
        WRONG_CHAIN,
        /** The storage has an unknown schema. Nothing was changed. */
        WRONG_SCHEMA,
        /** The stored data is inconsistent, or not a ledger. */
        CORRUPT,
        /** The medium is full, read-only or failing, or failed before. */
        IO,
        /**
         * A store that this node has used is absent, or has been replaced by an older or foreign copy. Nothing was changed. The
         * message has the code with which the operator can declare the loss.
         */
        LOST,
        /** The store, or the snapshot, has been closed. */
        CLOSED
    }

    private final Kind kind;

    /** With the kind and a message that says what would be right. */
    public StorageException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** With the kind and a message that says what would be right. */
    public StorageException(Kind kind, String message) {
        this(kind, message, null);
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }

    /** Whether something was thrown because stored data is damaged; also when a future has wrapped it. */
    public static boolean isCorrupt(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return cause instanceof StorageException e && e.kind() == Kind.CORRUPT;
    }

    /** Throws this unless it is of kind CORRUPT: for readers that can continue without the damaged data. */
    public void requireCorrupt() {
        if (kind != Kind.CORRUPT) {
            throw this;
        }
    }

    /** The result of a read, or empty when the data is damaged; other failures are thrown. */
    public static <T> Optional<T> unlessCorrupt(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (StorageException e) {
            e.requireCorrupt();
            return Optional.empty();
        }
    }
}
