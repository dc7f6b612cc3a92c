package org.tallystick.api;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * One write in the history of a key. A transaction that writes the key several times has one change, with the last value. A
 * write counts even if it stores an equal value, or removes an absent key.
 *
 * @param value the value after the write; empty if the key was removed
 * @param origin what made the write
 * @param transaction the id of the transaction; present exactly if the origin is {@link Origin#TRANSACTION}
 * @param sender the sender of that transaction
 * @param height the height of the final block that contains the write
 * @param time the timestamp of that block, with millisecond precision
 * @param <V> the values of the table
 */
public record KeyChange<V>(
        Optional<V> value,
        Origin origin,
        Optional<Hash> transaction,
        Optional<AccountId> sender,
        long height,
        Instant time) {
    /** What made a write. */
    public enum Origin {
        /** A transaction. If it did not succeed, the write is its fee or its use of a quota. */
        TRANSACTION,

        /** The genesis, which defines the initial state. */
        GENESIS,

        /** The ledger itself, after the block's last transaction: for example, to activate a release or to collect fees. */
        BLOCK,

        /** A recovery by the governors. */
        RECOVERY
    }

    /** Checks that the transaction and its sender match the origin. */
    public KeyChange {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(origin, "origin");
        Objects.requireNonNull(time, "time");
        if (transaction.isPresent() != (origin == Origin.TRANSACTION)
                || sender.isPresent() != transaction.isPresent()) {
            throw new IllegalArgumentException("a change has a transaction and a sender if, and only if, its origin is "
                    + Origin.TRANSACTION + "; this origin is " + origin);
        }
    }

    /** Returns whether the write removed the key. */
    public boolean isRemoval() {
        return value.isEmpty();
    }
}
