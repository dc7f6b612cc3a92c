package org.tallystick.contracts.agreement;

import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** A member with an office, a clerk, and one person of each function. */
final class MemberFixture {
    final Party party;
    final Office office;
    final AccountId clerk;
    final AccountId registrar;
    final AccountId teamLead;
    final AccountId budgetHolder;
    final AccountId manager;
    private final ContractTestHarness harness;

    MemberFixture(ContractTestHarness harness, String name) throws ContractRevert {
        this.harness = harness;
        this.party = new Party(name);
        this.office = new Office(Agreement.BUDGET_HOLDER, name);
        this.clerk = harness.grant(harness.account(name + " service"), Agreement.CLERK, name);
        this.registrar = harness.grant(harness.account(name + " sign-in"), ApprovalsContract.REGISTRAR, name);
        harness.grant(office.account(), Agreement.SIGNATORY, name);
        this.teamLead = hire(Agreement.TEAM_LEAD);
        this.budgetHolder = hire(Agreement.BUDGET_HOLDER);
        this.manager = hire(Agreement.MANAGER);
    }

    private AccountId hire(String role) throws ContractRevert {
        AccountId key = harness.account(party.name() + " " + role);
        return hire(key, role, key.hash());
    }

    /** Gives a key a function on a confirmed device. */
    AccountId hire(AccountId key, String role, Hash person) throws ContractRevert {
        harness.decide(new AppointDevice(party.name(), enrol(key, role, person)));
        return key;
    }

    /** What the registrar can do alone. */
    AccountId enrol(AccountId key, String role, Hash person) throws ContractRevert {
        harness.call(registrar, new Enrol(party.name(), key, person));
        return harness.grant(key, role, party.name());
    }

    void dismiss(AccountId key, String role) throws ContractRevert {
        harness.decide(new AccessContract.Revoke(new AccessContract.Holder(role, key, party.name())));
    }

    void order(Call<Void> call) throws ContractRevert {
        harness.order(office, call);
    }

    void send(Call<Void> call) throws ContractRevert {
        harness.call(clerk, call);
    }
}
