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
    private final AgreementTables tables;
    private Optional<Directory> members = Optional.empty();

    Acknowledgers(AgreementTables tables) {
        this.tables = tables;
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
            noteIfMember(context, AgreementHashes.acknowledger(work), ofClerk.get());
        }
        if (!ofClerk.equals(Optional.of(client.host()))) {
            noteIfMember(context, AgreementHashes.representedClient(work), client.host());
        }
    }

    private void noteIfMember(CallContext context, Hash counter, String name) throws ContractRevert {
        members(context).organisations().stream()
                .filter(organisation -> organisation.name().equals(name))
                .findFirst()
                .ifPresent(organisation -> tables.add(context, counter, organisation.number() + 1));
    }

    boolean canObject(StateReader state, Hash work) throws ContractRevert {
        return isStillMember(state, AgreementHashes.acknowledger(work))
                && isStillMember(state, AgreementHashes.representedClient(work));
    }

    private boolean isStillMember(StateReader state, Hash counter) throws ContractRevert {
        long noted = tables.count(state, counter);
        return noted == 0 || members(state).organisations().stream().anyMatch(member -> member.number() + 1 == noted);
    }

    private Directory members(StateReader state) throws ContractRevert {
        if (members.isEmpty()) {
            members = Optional.of(state.query(new AllMembers()));
        }
        return members.get();
    }
}
