package org.tallystick.contract;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;

/** Reads a contract's own state, consistent as of one moment. */
public interface StateReader {
    /** The value of a key, or empty when it has none. */
    Optional<Bytes> get(Bytes key);

    /** The keys of an account; empty when it has only its first one. */
    default Optional<AccountRecord> account(AccountId account) {
        throw new IllegalStateException("accounts cannot be read here");
    }

    /**
     * Asks any contract of the ledger, as of the same moment: the one in force that has a query with this class's full name.
     * The call fails if there is none or more than one, or if that query has another form than the one compiled against.
     *
     * @throws ContractRevert when it cannot answer; the receipt names the contract that reverted
     */
    default <R> R query(Query<R> query) throws ContractRevert {
        throw new IllegalStateException("no other contract can be asked here");
    }

    /**
     * For how long in all this contract, or a call of it, has been stopped. Terms do not run meanwhile: keep this value when a
     * term begins, and move its end by what has been added since.
     *
     * @param now the block's time; in a query a time from the last block's on
     */
    default Duration stoppedFor(Instant now) {
        throw new IllegalStateException("stops cannot be read here");
    }

    /**
     * The date of an instant in the ledger's time zone, {@link org.tallystick.model.Parameters#timeZone}. Costs one read.
     * The governors can change the zone, so store a date that must stay.
     */
    default LocalDate dateOf(Instant instant) {
        throw new IllegalStateException("the time zone cannot be read here");
    }

    /**
     * The first instant of a date in the ledger's time zone: its midnight, or the instant at which the clocks skip that. A day
     * ends where the next starts. Costs one read.
     */
    default Instant startOf(LocalDate date) {
        throw new IllegalStateException("the time zone cannot be read here");
    }

    /** Whether an account is admitted, for which organisation, and how often it has been removed. Costs up to three reads. */
    default Membership membership(AccountId account) {
        throw new IllegalStateException("members cannot be read here");
    }

    /**
     * The account that asks this query over a gateway; its id is all zeros when it has not signed in. Empty in a call, and when the
     * node's own application or another contract asks. Limits only what a gateway shows: every member can read all state.
     */
    default Optional<AccountId> reader() {
        return Optional.empty();
    }
}
