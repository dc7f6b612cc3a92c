package org.tallystick.contract;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;

/** A consistent, read-only view of a contract's state. */
public interface StateReader {
    /** Returns the value for a key, or empty if absent. */
    Optional<Bytes> get(Bytes key);

    /** Returns an account's keys; empty if it has only its initial key. */
    default Optional<AccountRecord> account(AccountId account) {
        throw new IllegalStateException("accounts cannot be read here");
    }

    /**
     * Queries another contract against the same state. The target is the active contract that has a query with this fully
     * qualified class name. The call fails if there is not exactly one, or if its query is incompatible with the caller's copy.
     * The query sees the same {@link #reader}, so its access control applies.
     *
     * @throws ContractRevert if the query reverts; the receipt names the contract that reverted. A query of an application
     *     contract whose call is in progress reverts that whole call, unless the contract queries itself
     */
    default <R> R query(Query<R> query) throws ContractRevert {
        throw new IllegalStateException("other contracts cannot be queried here");
    }

    /**
     * Like {@link #query}, but the query and those that it makes see no {@link #reader}, as if the node's application had sent
     * it. This bypasses their access control, so the caller must not reveal more of the result than its own reader may see.
     */
    default <R> R queryWithoutReader(Query<R> query) throws ContractRevert {
        return query(query);
    }

    /**
     * Returns the total time for which this contract, or one of its calls, has been paused. To suspend a deadline during
     * pauses, store this value when the period starts, and extend the deadline by its increase.
     *
     * @param now the block timestamp; in a query, a time no earlier than the latest block's
     */
    default Duration stoppedFor(Instant now) {
        throw new IllegalStateException("emergency stops cannot be read here");
    }

    /**
     * Converts an instant to a date in the ledger's time zone, {@link org.tallystick.model.Parameters#timeZone}. Costs one
     * read. Governance can change the zone, so store the date if it must remain stable.
     */
    default LocalDate dateOf(Instant instant) {
        throw new IllegalStateException("the time zone cannot be read here");
    }

    /**
     * Returns the start of a day in the ledger's time zone: midnight, or the instant of a clock change that skips midnight.
     * Each day ends at the start of the next. Costs one read.
     */
    default Instant startOf(LocalDate date) {
        throw new IllegalStateException("the time zone cannot be read here");
    }

    /** Returns an account's admission status, organisation and removal count. Costs up to three reads. */
    default Membership membership(AccountId account) {
        throw new IllegalStateException("members cannot be read here");
    }

    /**
     * Returns the account that receives the result: the client that sent this query through a gateway, or the sender of this
     * call. The id is all zeros for an unauthenticated client. Nested queries see the same reader. Empty for queries from the
     * node's own application, and within {@link #queryWithoutReader}. It restricts only what a gateway shows: every member can
     * read all state.
     */
    default Optional<AccountId> reader() {
        return Optional.empty();
    }
}
