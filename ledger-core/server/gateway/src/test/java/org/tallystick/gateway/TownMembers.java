package org.tallystick.gateway;

import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Town;
import org.tallystick.model.AccountId;

/** Gives a closed {@link Town} a second organisation, and each of the two a gatekeeper. */
final class TownMembers {
    /** The organisation of the node. */
    static final String OWN = "Town hall";

    static final String OTHER = "delft";

    private final Ledger ledger;

    TownMembers(Ledger ledger) {
        this.ledger = ledger;
        appointGatekeeper(OWN);
        admitOther();
    }

    void admitOther() {
        Town.decide(ledger, new MembersContract.AdmitOrganisation(OTHER));
        appointGatekeeper(OTHER);
    }

    private void appointGatekeeper(String organisation) {
        AccountId account = Town.id(gatekeeperOf(organisation));
        Town.decide(
                ledger,
                new MembersContract.AdmitAccount(organisation, account),
                new AccessContract.Grant(
                        new AccessContract.Holder(MembersContract.GATEKEEPER, account, organisation),
                        AccessContract.Terms.UNLIMITED));
    }

    private static PrivateKey gatekeeperOf(String organisation) {
        return Town.key(organisation.equals(OWN) ? 70 : 71);
    }

    void admit(String organisation, AccountId account) {
        call(organisation, new MembersContract.AdmitAccount(organisation, account));
    }

    void remove(String organisation, AccountId account) {
        call(organisation, new MembersContract.RemoveAccount(organisation, account));
    }

    void admitAndRemove(String organisation, AccountId account) {
        admit(organisation, account);
        remove(organisation, account);
    }

    void call(String organisation, Call<?> call) {
        ledger.account(gatekeeperOf(organisation)).call(call).join();
    }
}
