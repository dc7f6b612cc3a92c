package org.tallystick.contracts.agreement;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract.RequireRole;
import org.tallystick.contract.access.AccessContract.SponsorOf;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract.AllMembers;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Tracks which member acknowledged a work statement. A removed member cannot object, so tacit acceptance does not apply to it;
 * a readmitted member has a new number. Scoped to one call or query, in which it reads the members at most once.
 */
final class Acknowledgers {
    /** Recorded for a name that is not a member's. Removals then do not affect tacit acceptance. */
    private static final long NO_MEMBER = 0;

    /** Recorded for a client that was removed before the acknowledgement. */
    private static final long REMOVED = -1;

    private final AgreementTables tables;
    private Optional<Directory> members = Optional.empty();

    Acknowledgers(AgreementTables tables) {
        this.tables = tables;
    }

    /**
     * Records that a party signing terms is a member, to distinguish it later from one that another member has always
     * represented.
     */
    void recordSigner(CallContext context, Party party) throws ContractRevert {
        Hash signed = AgreementHashes.signedAsMember(party);
        boolean isFirst = context.organisation().isPresent() && tables.count(context, signed) == 0;
        if (isFirst && memberCodeOf(context, party.host()) != NO_MEMBER) {
            tables.add(context, signed, 1);
        }
    }

    /**
     * Records the organisation of the sender (the client's clerk), and the client's own if it differs. Does nothing on a ledger
     * without members.
     */
    void recordAcknowledger(CallContext context, Hash work, Party client) throws ContractRevert {
        if (context.organisation().isEmpty()) {
            return;
        }
        RequireRole role =
                new RequireRole(context.sender(), Agreement.CLERK, client.host(), Amount.ZERO, context.timestamp());
        AccountId member = context.query(new SponsorOf(role)).orElse(context.sender());
        Optional<String> ofClerk = context.membership(member).organisation();
        if (ofClerk.isPresent()) {
            tables.add(context, AgreementHashes.acknowledger(work), memberCodeOf(context, ofClerk.get()));
        }
        if (!ofClerk.equals(Optional.of(client.host()))) {
            long ofClient = memberCodeOf(context, client.host());
            boolean isGone = ofClient == NO_MEMBER && tables.count(context, AgreementHashes.signedAsMember(client)) > 0;
            tables.add(context, AgreementHashes.representedClient(work), isGone ? REMOVED : ofClient);
        }
    }

    /** Returns the named member's number plus one. */
    private long memberCodeOf(StateReader state, String name) throws ContractRevert {
        return members(state).organisations().stream()
                .filter(organisation -> organisation.name().equals(name))
                .map(organisation -> organisation.number() + 1)
                .findFirst()
                .orElse(NO_MEMBER);
    }

    boolean canObject(StateReader state, Hash work) throws ContractRevert {
        return isStillMember(state, AgreementHashes.acknowledger(work))
                && isStillMember(state, AgreementHashes.representedClient(work));
    }

    private boolean isStillMember(StateReader state, Hash counter) throws ContractRevert {
        long noted = tables.count(state, counter);
        return noted == NO_MEMBER
                || members(state).organisations().stream().anyMatch(member -> member.number() + 1 == noted);
    }

    private Directory members(StateReader state) throws ContractRevert {
        if (members.isEmpty()) {
            members = Optional.of(state.query(new AllMembers()));
        }
        return members.get();
    }
}
