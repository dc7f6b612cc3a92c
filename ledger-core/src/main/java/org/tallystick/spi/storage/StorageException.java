package org.tallystick.spi.storage;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tallystick.model.LedgerException;

/**
 * A storage operation failed. After a failed commit or append, only the guarantees of {@link LedgerStore#commit} and
 * {@link VoteJournal#append} apply. To recover, close and reopen the store.
 *
 * <p>Retry: depends on its kind.
 *
 * <p>Remedy: Follow the message.
 */
public final class StorageException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** The machine-readable failure category. */
    public enum Kind {
        /** Another process or instance has the storage open. Nothing was changed. */
        LOCKED,
        /** The storage belongs to another chain. Nothing was changed. */
        WRONG_CHAIN,
        /** The storage has an unknown schema. Nothing was changed. */
        WRONG_SCHEMA,
        /** The stored data is inconsistent, or not a ledger. */
        CORRUPT,
        /** The storage device is full, read-only or failing, or has failed earlier. */
        IO,
        /**
         * A store previously used by this node is missing, or was replaced by an older copy or a different store. Nothing was
         * changed. The message includes the code the operator needs to declare the loss.
         */
        LOST,
        /** The store, or the snapshot, has been closed. */
        CLOSED
    }

    private final Kind kind;

    /** Creates an exception with a cause. The message should state the remedy. */
    public StorageException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Creates an exception. The message should state the remedy. */
    public StorageException(Kind kind, String message) {
        this(kind, message, null);
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }

    /** Returns whether an exception, possibly wrapped by a future, indicates corrupt data. */
    public static boolean isCorrupt(@Nullable Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return cause instanceof StorageException e && e.kind() == Kind.CORRUPT;
    }

    /** Rethrows this exception unless its kind is CORRUPT, for readers that can skip corrupt data. */
    public void requireCorrupt() {
        if (kind != Kind.CORRUPT) {
            throw this;
        }
    }

    /** Returns the result of a read, or empty if the data is corrupt. Other failures propagate. */
    public static <T> Optional<T> unlessCorrupt(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (StorageException e) {
            e.requireCorrupt();
            return Optional.empty();
        }
    }
}
