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
import org.tallystick.testkit.ContractBench;

/** A member with an office, a clerk, and one person of each function. */
final class MemberOnBench {
    final Party party;
    final Office office;
    final AccountId clerk;
    final AccountId registrar;
    final AccountId teamLead;
    final AccountId budgetHolder;
    final AccountId manager;
    private final ContractBench bench;

    MemberOnBench(ContractBench bench, String name) throws ContractRevert {
        this.bench = bench;
        this.party = new Party(name);
        this.office = new Office(Agreement.BUDGET_HOLDER, name);
        this.clerk = bench.grant(bench.account(name + " service"), Agreement.CLERK, name);
        this.registrar = bench.grant(bench.account(name + " sign-in"), ApprovalsContract.REGISTRAR, name);
        bench.grant(office.account(), Agreement.SIGNATORY, name);
        this.teamLead = hire(Agreement.TEAM_LEAD);
        this.budgetHolder = hire(Agreement.BUDGET_HOLDER);
        this.manager = hire(Agreement.MANAGER);
    }

    private AccountId hire(String role) throws ContractRevert {
        AccountId key = bench.account(party.name() + " " + role);
        return hire(key, role, key.hash());
    }

    /** Gives a key a function on a confirmed device. */
    AccountId hire(AccountId key, String role, Hash person) throws ContractRevert {
        bench.decide(new AppointDevice(party.name(), enrol(key, role, person)));
        return key;
    }

    /** What the registrar can do alone. */
    AccountId enrol(AccountId key, String role, Hash person) throws ContractRevert {
        bench.call(registrar, new Enrol(party.name(), key, person));
        return bench.grant(key, role, party.name());
    }

    void dismiss(AccountId key, String role) throws ContractRevert {
        bench.decide(new AccessContract.Revoke(new AccessContract.Holder(role, key, party.name())));
    }

    void order(Call<Void> call) throws ContractRevert {
        bench.order(office, call);
    }

    void send(Call<Void> call) throws ContractRevert {
        bench.call(clerk, call);
    }
}
