package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.example.approvals.Till;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Reject;
import org.tallystick.contract.approvals.ApprovalsContract.RejectOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.approvals.DeviceRecords.Confirm;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** An office authorised to pay on a closed ledger, with a registrar, a relay and two non-member officers. */
final class StaffedOffice {
    static final String SCOPE = "delft";
    static final Office OFFICE = new Office("officer", SCOPE);
    static final ContractCodec TILL = new Till().codec();
    static final ContractCodec APPROVALS = new ApprovalsContract().codec();

    final ContractTestHarness harness;
    final AccountId relay;
    final AccountId registrar;
    final AccountId anna;
    final AccountId bram;
    private long number;

    StaffedOffice() throws ContractRevert {
        this(new ContractTestHarness(new Till()));
    }

    StaffedOffice(ContractTestHarness harness) throws ContractRevert {
        this.harness = harness;
        relay = harness.admit(harness.account("relay"), SCOPE);
        registrar =
                harness.grant(harness.admit(harness.account("registrar"), SCOPE), ApprovalsContract.REGISTRAR, SCOPE);
        harness.grant(harness.admit(OFFICE.account(), SCOPE), "payer", SCOPE);
        anna = officer("anna's laptop", "anna");
        bram = officer("bram's laptop", "bram");
    }

    static Hash person(String name) {
        return Sha256.hash(Bytes.utf8(name));
    }

    static Step step(Call<?>... tillCalls) {
        return Step.of(List.of(tillCalls), type -> TILL);
    }

    static Reason reasonOf(ThrowingCallable call) {
        ContractRevert revert = catchThrowableOfType(ContractRevert.class, call);
        assertThat(revert).as("a revert").isNotNull();
        return revert.reason().orElseThrow();
    }

    AccountId officer(String key, String person) throws ContractRevert {
        return staff(key, person, OFFICE.role(), Terms.UNLIMITED);
    }

    AccountId staff(String key, String person, String role, Terms terms) throws ContractRevert {
        AccountId account = signedIn(key, person, role, terms);
        harness.decide(new AppointDevice(SCOPE, account));
        return account;
    }

    /** All that a sign-in key can bring about: a role and an enrolment. */
    AccountId signedIn(String key, String person, String role, Terms terms) throws ContractRevert {
        AccountId account = harness.account(key);
        harness.decide(new AccessContract.GrantToGuest(new Holder(role, account, SCOPE), terms));
        harness.call(registrar, new Enrol(SCOPE, account, person(person)));
        return account;
    }

    Vouch vouching(AccountId device, AccountId key) {
        return new Vouch(harness.sign(device, new VouchFor(SCOPE, key, number++, soon(), Optional.empty())));
    }

    Confirm confirming(AccountId signer, AccountId device) {
        return new Confirm(harness.sign(signer, new ConfirmDevice(SCOPE, device, number++, soon(), Optional.empty())));
    }

    Instant tomorrow() {
        return harness.now().plus(Duration.ofDays(1));
    }

    PrepareOrder preparation(Office office, List<Step> steps, Instant expiresAt) {
        return new PrepareOrder(
                office,
                "pay",
                ApprovalsContract.hashOf(steps),
                steps.size(),
                expiresAt,
                number++,
                tomorrow(),
                Optional.empty());
    }

    Hash prepare(AccountId signer, PrepareOrder statement) throws ContractRevert {
        return harness.call(relay, new Prepare(harness.sign(signer, statement)));
    }

    Hash prepare(AccountId signer, Step... steps) throws ContractRevert {
        return prepare(signer, preparation(OFFICE, List.of(steps), tomorrow()));
    }

    ApproveOrder approval(Office office, Hash id, Hash hash) {
        return new ApproveOrder(office, id, hash, number++, tomorrow(), Optional.empty());
    }

    void approve(AccountId signer, Hash id) throws ContractRevert {
        Order order = order(id);
        harness.call(relay, new Approve(harness.sign(signer, approval(order.office(), id, order.hash()))));
    }

    void reject(AccountId signer, Hash id) throws ContractRevert {
        harness.call(
                relay, new Reject(harness.sign(signer, new RejectOrder(id, number++, tomorrow(), Optional.empty()))));
    }

    /** The runs of an order that Anna has prepared and Bram has approved. */
    List<Run> approved(Step... steps) throws ContractRevert {
        Hash id = prepare(anna, steps);
        approve(bram, id);
        return ApprovalsContract.runsOf(id, List.of(steps));
    }

    StepResult run(Run run) throws ContractRevert {
        return harness.call(relay, run);
    }

    Order order(Hash id) throws ContractRevert {
        return harness.query(new OrderOf(id)).orElseThrow();
    }

    long total() throws ContractRevert {
        return harness.query(new Till.Total());
    }

    private Instant soon() {
        return harness.now().plus(Duration.ofMinutes(5));
    }
}
