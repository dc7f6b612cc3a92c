package org.tallystick.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;

/** Executes {@link ContractTestHarness} calls for senders without keys: the governors, and offices. Not thread-safe. */
final class HarnessAuthority {
    private static final Duration PROPOSAL_LIFETIME = Duration.ofMinutes(10);
    private static final Duration ORDER_LIFETIME = Duration.ofMinutes(10);

    private final ContractTestHarness harness;
    private final HarnessChain chain;
    private final HarnessContracts contracts;
    private final HarnessMembers members;
    private final Set<Office> staffed = new HashSet<>();
    private long statements;

    HarnessAuthority(
            ContractTestHarness harness, HarnessChain chain, HarnessContracts contracts, HarnessMembers members) {
        this.harness = harness;
        this.chain = chain;
        this.contracts = contracts;
        this.members = members;
    }

    void decide(List<Call<?>> calls) throws ContractRevert {
        Governance governance = chain.config()
                .governance()
                .orElseThrow(() -> new IllegalStateException("the genesis has no governors"));
        List<EncodedCall> encoded = new ArrayList<>();
        for (Call<?> call : calls) {
            ContractCodec codec = contracts.codecOf(call.getClass());
            encoded.add(new EncodedCall(codec.id().name(), codec.encode(call)));
        }
        Duration delay = Duration.ofMillis(governance.delayMs());
        Proposal proposal =
                Proposal.of(chain.config().epoch(), harness.now().plus(delay).plus(PROPOSAL_LIFETIME), encoded);
        AccountId proposer = governance.governors().get(0).account();
        Hash id = harness.call(proposer, new GovernanceContract.Propose(proposal));
        for (Governor governor : governance.governors().subList(1, governance.threshold())) {
            harness.call(governor.account(), new GovernanceContract.Approve(proposer, id));
        }
        if (!harness.events().contains(new GovernanceContract.Executed(id))) {
            // A proposal whose call reverts is only postponed; Execute propagates the reason.
            harness.advance(delay);
            harness.call(proposer, new GovernanceContract.Execute(proposer, id));
        }
    }

    /** Prepares and approves a single-step order. */
    ApprovalsContract.Run approve(Office office, List<Call<?>> calls) throws ContractRevert {
        List<Step> steps = List.of(Step.of(calls, contracts::codecOf));
        Hash hash = ApprovalsContract.hashOf(steps);
        AccountId relay = members.keeper();
        AccountId preparer = harness.account("the bench's preparer in " + office.scope());
        AccountId approver = harness.account("the bench's approver in " + office.scope());
        Instant end = harness.now().plus(ORDER_LIFETIME);
        long number = statements++;
        PrepareOrder prepared = new PrepareOrder(office, "bench", hash, 1, end, number, end, Optional.empty());
        Hash id = prepared.id(chain.chainId(), preparer);
        if (staffed.add(office)) {
            chain.prepare(() -> appoint(office, preparer, approver));
        }
        if (hasRole(office.account(), ApprovalsContract.RESTRICTED, office)
                && !hasRole(relay, ApprovalsContract.CLERK, office)) {
            chain.prepare(() -> decide(List.of(nonMemberGrant(ApprovalsContract.CLERK, relay, office))));
        }
        chain.prepare(() -> {
            harness.call(relay, new Prepare(harness.sign(preparer, prepared)));
            ApproveOrder approval = new ApproveOrder(office, id, hash, number, end, Optional.empty());
            harness.call(relay, new Approve(harness.sign(approver, approval)));
        });
        return ApprovalsContract.runsOf(id, steps).get(0);
    }

    /** The governors act as the registrar, so none of the test's accounts gains a role. */
    private void appoint(Office office, AccountId preparer, AccountId approver) throws ContractRevert {
        decide(List.of(
                nonMemberGrant(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT, office),
                nonMemberGrant(office.role(), preparer, office),
                nonMemberGrant(office.approverRole(), approver, office),
                new Enrol(office.scope(), preparer, preparer.hash()),
                new Enrol(office.scope(), approver, approver.hash()),
                new AppointDevice(office.scope(), preparer),
                new AppointDevice(office.scope(), approver)));
    }

    private boolean hasRole(AccountId account, String role, Office office) {
        try {
            harness.query(new AccessContract.RequireRole(account, role, office.scope(), Amount.ZERO, harness.now()));
            return true;
        } catch (ContractRevert missingRole) {
            return false;
        }
    }

    private static AccessContract.GrantToGuest nonMemberGrant(String role, AccountId account, Office office) {
        return new AccessContract.GrantToGuest(
                new AccessContract.Holder(role, account, office.scope()), AccessContract.Terms.UNLIMITED);
    }
}
