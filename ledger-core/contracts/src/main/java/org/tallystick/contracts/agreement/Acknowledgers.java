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
 * Which member has acknowledged a statement. One that is removed cannot object, so its silence means nothing. A member that comes
 * back has another number. For one call or query, in which it reads the members at most once.
 */
final class Acknowledgers {
    /** Noted for a name that no member has. No removal ends silence then. */
    private static final long NO_MEMBER = 0;

    /** Noted for a client that was removed before the acknowledgement. */
    private static final long GONE = -1;

    private final AgreementTables tables;
    private Optional<Directory> members = Optional.empty();

    Acknowledgers(AgreementTables tables) {
        this.tables = tables;
    }

    /** Notes that a party which signs terms is a member. That tells it later from one for which another member has always acted. */
    void noteSigner(CallContext context, Party party) throws ContractRevert {
        Hash signed = AgreementHashes.signedAsMember(party);
        boolean isFirst = context.organisation().isPresent() && tables.count(context, signed) == 0;
        if (isFirst && noteOf(context, party.host()) != NO_MEMBER) {
            tables.add(context, signed, 1);
        }
    }

    /**
     * Notes the organisation of the client's clerk, who is the sender, and the client's own if that is another. Notes nothing on a
     * ledger without members.
     */
    void note(CallContext context, Hash work, Party client) throws ContractRevert {
        if (context.organisation().isEmpty()) {
            return;
        }
        RequireRole role =
                new RequireRole(context.sender(), Agreement.CLERK, client.host(), Amount.ZERO, context.timestamp());
        AccountId member = context.query(new SponsorOf(role)).orElse(context.sender());
        Optional<String> ofClerk = context.membership(member).organisation();
        if (ofClerk.isPresent()) {
            tables.add(context, AgreementHashes.acknowledger(work), noteOf(context, ofClerk.get()));
        }
        if (!ofClerk.equals(Optional.of(client.host()))) {
            long ofClient = noteOf(context, client.host());
            boolean isGone = ofClient == NO_MEMBER && tables.count(context, AgreementHashes.signedAsMember(client)) > 0;
            tables.add(context, AgreementHashes.representedClient(work), isGone ? GONE : ofClient);
        }
    }

    /** The number of the member with a name, plus one. */
    private long noteOf(StateReader state, String name) throws ContractRevert {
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
