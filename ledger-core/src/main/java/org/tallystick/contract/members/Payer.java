package org.tallystick.contract.members;

import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;

/**
 * The party that a transaction is charged to. Quotas, room in blocks and room in the mempool are shared by payer. On a
 * ledger without members all ordinary calls have one payer, the organisation with the empty name.
 *
 * @param purpose ordinary calls, or one of the kinds that have reserved room
 * @param organisation its name; empty for the accounts of the genesis, and where the room is not an organisation's
 * @param account present where one account has the room to itself, as a governor has. An account without a key stands for
 *     all of an organisation's keepers of legal holds
 */
public record Payer(Purpose purpose, @MaxBytes(64) String organisation, Optional<AccountId> account) {
    /** What a payer pays for. */
    public enum Purpose {
        /** The ordinary calls of an organisation, or of one of its accounts. */
        CALLS,
        /** The calls of accounts that are not admitted, until the node has rejected them. */
        OUTSIDERS,
        /** A governor's calls of the contract {@code governance}. */
        GOVERNANCE,
        /** {@code Stop} and {@code Resume}, sent by an organisation's stoppers. */
        STOP,
        /** Calls of the contract {@code attachments}, sent by an organisation's controllers, or by its keepers of legal holds. */
        ERASURE,
        /** Removals and quotas of accounts, sent by an organisation's gatekeepers. */
        GATEKEEPING,
        /** What nodes send by themselves: confirmations of erasures, and announcements of versions. */
        NODES,
        /** An owner's objection to the recovery of its account. It is free, and valid only if it succeeds. */
        OBJECTION,
        /** A governor's uploads of code. They have their own room, so that they never use up that for its votes. */
        CODE
    }

    /** The payer of an organisation's ordinary calls. */
    public static Payer of(String organisation) {
        return new Payer(Purpose.CALLS, organisation, Optional.empty());
    }

    /** Whether its transactions have reserved room: they go first into a block, and overload does not reject them. */
    public boolean isReserved() {
        return purpose != Purpose.CALLS && purpose != Purpose.OUTSIDERS;
    }
}
