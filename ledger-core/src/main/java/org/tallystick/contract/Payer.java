package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;

/**
 * The party that a transaction is charged to. Quotas, block space and mempool capacity are allocated per payer. On a ledger
 * without members, all ordinary calls have one payer: the organisation with the empty name.
 *
 * @param purpose ordinary calls, or a category with reserved capacity
 * @param organisation its name; empty for genesis accounts, and for capacity that belongs to no organisation
 * @param account present if the capacity is dedicated to one account, such as a governor's. A keyless account represents all of
 *     an organisation's accounts with the legal hold role
 */
public record Payer(Purpose purpose, @MaxBytes(64) String organisation, Optional<AccountId> account) {
    /** The category of transactions that a payer is charged for. */
    public enum Purpose {
        /** Regular calls by an organisation or one of its accounts. */
        CALLS,
        /** Calls by non-admitted accounts, until the node rejects them. */
        OUTSIDERS,
        /** A governor's calls to the {@code governance} contract. */
        GOVERNANCE,
        /** {@code Stop} and {@code Resume}, sent by an organisation's stoppers. */
        STOP,
        /** Calls to {@code attachments} from an organisation's controllers, or its accounts with the legal hold role. */
        ERASURE,
        /** Account removals, quota changes and erasures of private data, sent by an organisation's gatekeepers. */
        GATEKEEPING,
        /** Automatic node transactions: erasure confirmations and version announcements. */
        NODES,
        /** An owner's veto of an account recovery. It is free of charge, and valid only if it succeeds. */
        OBJECTION,
        /** A governor's code uploads. They have separate capacity, so that they cannot exhaust the capacity for its votes. */
        CODE
    }

    /** The payer of an organisation's ordinary calls. */
    public static Payer of(String organisation) {
        return new Payer(Purpose.CALLS, organisation, Optional.empty());
    }

    /** Returns whether its transactions use reserved capacity: they have priority in blocks, and are exempt from load shedding. */
    public boolean isReserved() {
        return purpose != Purpose.CALLS && purpose != Purpose.OUTSIDERS;
    }
}
