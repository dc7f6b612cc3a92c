package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimCounter;
import org.tallystick.testkit.sim.SimDisk;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.scenario.Scenario;

/** Governors, gatekeepers, validators and delegates try what they must not. Around each call a node crashes and links break. */
@Tag("slow")
class BadDecisionsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String DONE = "done";

    private final SimCluster cluster = new SimCluster(
            new SimCluster.Shape(4, 0, 0, List.of(), Scenario.parameters(500, 2_000, 100), "bft"),
            SimCrypto.MOCK,
            SimRuns.nodes(),
            17,
            3);
    private final SimCaller caller = new SimCaller(cluster);
    private final SplittableRandom random = new SplittableRandom(17);
    private final Signer alice = SimCrypto.MOCK.account(0);
    private final Signer bob = SimCrypto.MOCK.account(1);

    private static AccountId id(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static Signer governor(int number) {
        return SimGovernors.signer(SimCrypto.MOCK, number);
    }

    private List<Receipt> amidFaults(Signer key, Call<?>... calls) {
        cluster.startAll();
        cluster.run(3 * SECOND);
        int victim = random.nextInt(4);
        cluster.crashDuring(victim, SimDisk.Target.values()[random.nextInt(2)], 0);
        cluster.network().breakConnection((victim + 1) % 4, (victim + 2) % 4);
        cluster.scheduler().after(4 * SECOND, cluster::startAll);
        return caller.callForOutcomes(key, calls);
    }

    private static String outcome(Receipt receipt) {
        return receipt.outcome() instanceof Outcome.Reverted reverted
                ? reverted.code()
                : receipt.succeeded() ? DONE : receipt.toString();
    }

    private String call(Signer key, Call<?> call) {
        return outcome(amidFaults(key, call).get(0));
    }

    private GovernanceContract.Approve propose(int by, Call<?>... calls) {
        Proposal proposal = Proposal.of(
                0,
                caller.now().plusSeconds(3_600),
                Stream.of(calls).map(SimContracts::encode).toList());
        return new GovernanceContract.Approve(
                id(governor(by)),
                amidFaults(governor(by), new GovernanceContract.Propose(proposal))
                        .get(0)
                        .transactionId());
    }

    /** Returns why the calls do not run, if so. */
    private String approve(GovernanceContract.Approve approval) {
        call(governor(approval.proposer().equals(id(governor(0))) ? 1 : 0), approval);
        boolean executed = amidFaults(governor(2), approval).get(0).events().stream()
                .anyMatch(event -> event.name().equals("Executed"));
        return executed ? DONE : call(alice, new GovernanceContract.Execute(approval.proposer(), approval.proposal()));
    }

    private void decide(Call<?>... calls) {
        assertThat(approve(propose(0, calls))).isEqualTo(DONE);
    }

    private void upload(ContractCode code) {
        assertThat(amidFaults(governor(0), SimContracts.parts(code).toArray(Call<?>[]::new)))
                .allMatch(Receipt::succeeded);
    }

    private static AccessContract.Grant grant(String role, Signer to, String scope) {
        return new AccessContract.Grant(new AccessContract.Holder(role, id(to), scope), AccessContract.Terms.UNLIMITED);
    }

    private List<AccessContract.Held> payers() {
        return caller.query(new AccessContract.HoldersOf("payer", Optional.empty()));
    }

    private int counterVersion() {
        cluster.run(20 * SECOND);
        return caller.query(new RegistryContract.AllVersions()).versionOf("counter");
    }

    private void restart(int machine, boolean consents) {
        cluster.crash(machine);
        cluster.machine(machine).setConsent(consents);
        cluster.start(machine);
    }

    @AfterEach
    void allNodesAgree() {
        cluster.run(30 * SECOND);
        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(cluster.running().stream()
                        .map(machine -> machine.ledger().head())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aGovernorWhoVotesTwiceCountsOnce() {
        GovernanceContract.Approve approval = propose(0, grant("payer", alice, ""));
        amidFaults(governor(1), approval, approval);
        call(governor(0), approval);

        assertThat(call(alice, new GovernanceContract.Execute(approval.proposer(), approval.proposal())))
                .isEqualTo("NotDecided");
        assertThat(payers()).isEmpty();
    }

    @Test
    void aCallThatRevertsUndoesItsProposal() {
        assertThat(approve(propose(0, grant("payer", alice, ""), SimContracts.release(1, 0))))
                .isEqualTo("NotNewer");
        assertThat(payers()).isEmpty();
    }

    @Test
    void ofTwoProposalsThatExcludeEachOtherTheSecondWaits() {
        upload(SimContracts.code(2));
        upload(SimContracts.code(3));
        GovernanceContract.Approve first = propose(0, SimContracts.release(2, 1_000));
        GovernanceContract.Approve second = propose(1, SimContracts.release(3, 0));

        assertThat(approve(first)).isEqualTo(DONE);
        assertThat(approve(second)).isEqualTo("ReleaseUnderWay");
        assertThat(counterVersion()).isEqualTo(1);
        decide(new RegistryContract.CancelRelease("counter"));
        assertThat(call(bob, new GovernanceContract.Execute(second.proposer(), second.proposal())))
                .isEqualTo(DONE);
        assertThat(counterVersion()).isEqualTo(3);
    }

    @Test
    void aVersionWaitsUntilAQuorumConsents() {
        restart(2, false);
        restart(3, false);
        upload(SimContracts.code(2));
        Release release = SimContracts.release(2, 0).withGracePeriod(Duration.ZERO);
        decide(release);
        assertThat(counterVersion()).isEqualTo(1);
        assertThat(caller.offerForOutcome(alice, new RegistryContract.Announce(release, true)))
                .asString()
                .contains("NOT_ADMITTED");

        restart(3, true);
        assertThat(counterVersion()).isEqualTo(2);
        assertThat(cluster.machine(2).ledger().health().reason())
                .map(Health.Finding::cause)
                .contains(Health.Cause.AWAITING_CONSENT);
        restart(2, true);
        assertThat(call(alice, new SimCounter.Count())).isEqualTo(DONE);
    }

    @Test
    void aReleaseWaitsForTheLastValidatorWhoseGovernorApprovesLate() {
        restart(3, false);
        upload(SimContracts.code(2));
        GovernanceContract.Approve approval = propose(0, SimContracts.release(2, 0));
        assertThat(approve(approval)).isEqualTo(DONE);

        assertThat(counterVersion()).isEqualTo(1);
        for (int machine = 0; machine < 4; machine++) {
            assertThat(cluster.machine(machine).ledger().health().findings(Health.Cause.RELEASE_PENDING))
                    .singleElement()
                    .satisfies(pending -> {
                        assertThat(pending.details()).containsEntry("validators", "v3");
                        assertThat(Duration.between(
                                                caller.now(),
                                                pending.detail("until")
                                                        .map(Instant::parse)
                                                        .orElseThrow())
                                        .toHours())
                                .isEqualTo(23);
                    });
        }

        assertThat(call(governor(3), approval)).isEqualTo(DONE);
        assertThat(counterVersion()).isEqualTo(2);
        assertThat(cluster.machine(3).ledger().health().isRunning()).isTrue();
    }

    @Test
    void anIdleLedgerActivatesAReleaseWhenItsGracePeriodEnds() {
        restart(3, false);
        upload(SimContracts.code(2));
        Release release = SimContracts.release(2, 0).withGracePeriod(Duration.ofSeconds(60));
        decide(release);
        assertThat(counterVersion()).isEqualTo(1);
        assertThat(caller.offerForOutcome(SimCrypto.MOCK.validator(0), new RegistryContract.EndGracePeriod(release)))
                .asString()
                .contains("has not elapsed");

        cluster.run(30 * SECOND);
        assertThat(counterVersion()).isEqualTo(2);
        assertThat(cluster.machine(3).ledger().health().reason())
                .map(Health.Finding::cause)
                .contains(Health.Cause.AWAITING_CONSENT);
        restart(3, true);
    }

    @Test
    void codeThatFailsToLoadIsNeverAnnounced() {
        ContractCode second = SimContracts.code(2);
        ContractCode lying = new ContractCode(
                second.id(),
                2,
                second.schema(),
                second.mainClass(),
                SimContracts.code(3).settings(),
                second.classes());
        upload(lying);
        decide(Release.of(lying));

        assertThat(caller.offerForOutcome(
                        SimCrypto.MOCK.validator(0), new RegistryContract.Announce(Release.of(second), true)))
                .asString()
                .contains("NOT_ADMITTED");
        assertThat(counterVersion()).isEqualTo(1);
        assertThat(caller.query(new RegistryContract.ProgressOf("counter")).carriers())
                .isEmpty();
        assertThat(cluster.running().get(0).ledger().health().findings(Health.Cause.OTHER_VERSION))
                .singleElement()
                .extracting(Health.Finding::text)
                .asString()
                .contains("Version 2 of counter", "cannot be loaded", "but is version 3");
    }

    @Test
    void neitherAGatekeeperNorTheGovernorsRemoveAQuorum() {
        decide(grant(MembersContract.GATEKEEPER, alice, ""));
        assertThat(call(alice, new MembersContract.RemoveOrganisation("v3"))).isEqualTo("HoldsSeat");
        MembersContract.RemoveNode removeNode = new MembersContract.RemoveNode("v3", cluster.nodeOf(3));
        assertThat(call(alice, removeNode)).isEqualTo("NodeOfValidator");
        decide(removeNode);

        assertThat(call(alice, new MembersContract.RemoveNode("v2", cluster.nodeOf(2))))
                .isEqualTo("QuorumLost");
        assertThat(approve(propose(
                        0,
                        new Change.RemoveValidator(SimCrypto.MOCK.validator(0).publicKey()))))
                .isEqualTo("QuorumLost");
        amidFaults(
                alice,
                new MembersContract.AdmitOrganisation("v3"),
                new MembersContract.AdmitNode("v3", cluster.nodeOf(3)));
        cluster.run(10 * SECOND);
        cluster.healNetwork();
    }

    @Test
    void aRevokedRoleIsGoneWithinTheSameBlock() {
        AccessContract.Grant gatekeeper = grant(MembersContract.GATEKEEPER, alice, "");
        decide(grant(AccessContract.ROOT, alice, ""), gatekeeper);

        List<Receipt> receipts = amidFaults(
                alice,
                new MembersContract.AdmitOrganisation("before"),
                new AccessContract.Revoke(gatekeeper.holder()),
                new MembersContract.AdmitOrganisation("after"));

        assertThat(receipts.get(2).height()).isEqualTo(receipts.get(1).height());
        assertThat(receipts).map(BadDecisionsTest::outcome).containsExactly(DONE, DONE, "MissingRole");
    }

    @Test
    void theOwnerEndsARecoveryThatItDidNotAskFor() {
        AccountsContract.Keys own = new AccountsContract.Keys(List.of(alice.publicKey()), 1, List.of(id(bob)));
        AccountsContract.Keys stolen = new AccountsContract.Keys(List.of(bob.publicKey()), 1, List.of());
        assertThat(amidFaults(alice, new AccountsContract.ChangeKeys(own), new AccountsContract.ChangeKeys(stolen)))
                .map(BadDecisionsTest::outcome)
                .containsExactly(DONE, "JustChanged");
        assertThat(call(bob, new AccountsContract.Recover(id(alice), stolen))).isEqualTo(DONE);
        assertThat(call(bob, new AccountsContract.Complete(id(alice), stolen))).isEqualTo("NothingToComplete");
        decide(new MembersContract.RemoveAccount("", id(alice))); // which must not silence it
        assertThat(call(alice, new AccountsContract.StopRecovery())).isEqualTo(DONE);

        cluster.run(10 * SECOND);
        IntStream.range(0, 4).forEach(cluster::crash);
        cluster.run(AccountsContract.RECOVERY_DELAY.toNanos());

        assertThat(call(bob, new AccountsContract.Complete(id(alice), stolen))).isEqualTo("NothingToComplete");
        assertThat(caller.query(new AccountsContract.KeysOf(id(alice)))).isEqualTo(own);
    }

    @Test
    void aStoppedContractIsStoppedForTheGovernorsToo() {
        decide(
                new MembersContract.RemoveAccount("", id(alice)),
                new MembersContract.AdmitAccount("v0", id(alice)),
                new MembersContract.RemoveAccount("", id(bob)),
                new MembersContract.AdmitAccount("v1", id(bob)),
                grant(AccessContract.STOPPER, alice, "v0"),
                grant(AccessContract.STOPPER, bob, "v1"));
        AccessContract.Halt halt =
                new AccessContract.Halt("", "leak", caller.now().plusSeconds(3_600));
        call(alice, new AccessContract.Stop(new AccessContract.Veto("counter", "v0"), halt));
        call(bob, new AccessContract.Stop(new AccessContract.Veto("counter", "v1"), halt));

        assertThat(call(alice, new SimCounter.Count())).isEqualTo("Stopped");
        assertThat(approve(propose(0, new SimCounter.Count()))).isEqualTo("Stopped");
        decide(new AccessContract.Resume(new AccessContract.Veto("counter", "v1")), new SimCounter.Count());
    }

    @Test
    void callsThatExceedALimitBecomeFinalAsFailures() {
        for (SimCounter.Limit limit : SimCounter.Limit.values()) {
            assertThat(call(alice, new SimCounter.Exhaust(limit))).contains("OUT_OF_RESOURCES");
        }
    }
}
