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
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;

/** Makes the calls of a {@link ContractBench} whose sender has no keys: the governors, and offices. For one thread. */
final class BenchAuthority {
    private static final Duration PROPOSAL_LIFETIME = Duration.ofMinutes(10);
    private static final Duration ORDER_LIFETIME = Duration.ofMinutes(10);

    private final ContractBench bench;
    private final BenchChain chain;
    private final BenchContracts contracts;
    private final BenchMembers members;
    private final Set<Office> staffed = new HashSet<>();
    private long statements;

    BenchAuthority(ContractBench bench, BenchChain chain, BenchContracts contracts, BenchMembers members) {
        this.bench = bench;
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
                Proposal.of(chain.config().epoch(), bench.now().plus(delay).plus(PROPOSAL_LIFETIME), encoded);
        AccountId proposer = governance.governors().get(0).account();
        Hash id = bench.call(proposer, new GovernanceContract.Propose(proposal));
        for (Governor governor : governance.governors().subList(1, governance.threshold())) {
            bench.call(governor.account(), new GovernanceContract.Approve(proposer, id));
        }
        if (!bench.events().contains(new GovernanceContract.Executed(id))) {
            // A proposal whose call reverts is only postponed; Execute passes the reason on.
            bench.advance(delay);
            bench.call(proposer, new GovernanceContract.Execute(proposer, id));
        }
    }

    /** Prepares and approves an order of one step. */
    ApprovalsContract.Run approve(Office office, List<Call<?>> calls) throws ContractRevert {
        List<Step> steps = List.of(Step.of(calls, contracts::codecOf));
        Hash hash = ApprovalsContract.hashOf(steps);
        AccountId relay = members.keeper();
        AccountId preparer = bench.account("the bench's preparer in " + office.scope());
        AccountId approver = bench.account("the bench's approver in " + office.scope());
        Instant end = bench.now().plus(ORDER_LIFETIME);
        long number = statements++;
        PrepareOrder prepared = new PrepareOrder(office, "bench", hash, 1, end, number, end, Optional.empty());
        Hash id = prepared.id(chain.chainId(), preparer);
        if (staffed.add(office)) {
            chain.prepare(() -> appoint(office, preparer, approver));
        }
        chain.prepare(() -> {
            bench.call(relay, new Prepare(bench.sign(preparer, prepared)));
            ApproveOrder approval = new ApproveOrder(office, id, hash, number, end, Optional.empty());
            bench.call(relay, new Approve(bench.sign(approver, approval)));
        });
        return ApprovalsContract.runsOf(id, steps).get(0);
    }

    /** The governors are the registrar, so no account of the test gains a role. */
    private void appoint(Office office, AccountId preparer, AccountId approver) throws ContractRevert {
        decide(List.of(
                guest(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT, office),
                guest(office.role(), preparer, office),
                guest(office.approverRole(), approver, office),
                new Enrol(office.scope(), preparer, preparer.hash()),
                new Enrol(office.scope(), approver, approver.hash()),
                new AppointDevice(office.scope(), preparer),
                new AppointDevice(office.scope(), approver)));
    }

    private static AccessContract.GrantToGuest guest(String role, AccountId account, Office office) {
        return new AccessContract.GrantToGuest(
                new AccessContract.Holder(role, account, office.scope()), AccessContract.Terms.UNLIMITED);
    }
}
