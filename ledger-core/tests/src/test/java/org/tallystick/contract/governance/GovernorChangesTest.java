package org.tallystick.contract.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

/** Tests changes to governors, thresholds and the execution delay. Governor 0 submits the proposals. */
class GovernorChangesTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final GovernanceContract contract = new GovernanceContract();
    private final ContractTestHarness harness = new ContractTestHarness(contract);
    private Hash proposal;

    private static AccountId account(int number) {
        return AccountCodec.idOf(MockSigner.numbered(100 + number).publicKey());
    }

    private static Governor governor(int number) {
        return new Governor(
                "g" + number, account(number), MockSigner.numbered(200 + number).publicKey());
    }

    private static Validator validator(String name, int number) {
        return new Validator(
                name,
                MockSigner.numbered(number).publicKey(),
                new NodeId(MockSigner.numbered(50 + number).publicKey()));
    }

    private void fourGovernors(int threshold, Duration delay) {
        List<Governor> governors = IntStream.range(0, 4)
                .mapToObj(GovernorChangesTest::governor)
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        LedgerConfig config = new LedgerConfig(new ValidatorSet(0, List.of(validator("v", 0))), Parameters.DEFAULT);
        harness.replaceState(
                GovernanceState.of(config.with(new Governance(governors, threshold, 3, delay.toMillis()))));
    }

    private GovernanceStatus status() throws ContractRevert {
        return harness.query(new GovernanceContract.Status());
    }

    private LedgerConfig activeConfig() throws ContractRevert {
        harness.skip(1);
        return status().activeConfig(harness.nextHeight());
    }

    private Hash propose(int governor, Call<?>... changes) throws ContractRevert {
        List<EncodedCall> calls = Stream.of(changes)
                .map(call -> EncodedCall.of(contract.codec(), call))
                .toList();
        Proposal wanted = Proposal.of(activeConfig().epoch(), harness.now().plus(Duration.ofDays(30)), calls);
        proposal = harness.call(account(governor), new GovernanceContract.Propose(wanted));
        return proposal;
    }

    private void approve(int... governors) throws ContractRevert {
        for (int governor : governors) {
            harness.call(account(governor), new GovernanceContract.Approve(account(0), proposal));
        }
    }

    private void execute() throws ContractRevert {
        harness.call(harness.account("keeper"), new GovernanceContract.Execute(account(0), proposal));
    }

    private static void assertReverts(Class<?> reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.reason().orElseThrow()).isInstanceOf(reason));
    }

    @Test
    void newGovernorsAndTheirRecoveryKeysBelongToANewEpoch() throws ContractRevert {
        fourGovernors(3, Duration.ZERO);
        propose(0, new Change.AddGovernor(governor(4)), new Change.AddGovernor(governor(5)));
        approve(1, 2);

        LedgerConfig config = activeConfig();
        assertThat(config.epoch()).isEqualTo(1);
        assertThat(config.governance()).contains(status().governance());
        assertThat(status().governance().governors()).hasSize(6).contains(governor(4), governor(5));
        assertThat(status().governance().threshold()).isEqualTo(3);
        assertThat(status().governance().recoveryThreshold())
                .as("still more than half")
                .isEqualTo(4);

        propose(0, new Change.SetThresholds(5, 6));
        approve(4, 5);
        assertThat(activeConfig().governance().orElseThrow())
                .returns(5, Governance::threshold)
                .returns(6, Governance::recoveryThreshold);
    }

    @Test
    void aRemovedGovernorLosesItsSeatItsProposalAndItsApprovals() throws ContractRevert {
        fourGovernors(3, Duration.ZERO);
        Hash approvedBefore = propose(1, new Change.SetThresholds(1, 3));
        harness.call(account(3), new GovernanceContract.Approve(account(1), approvedBefore));
        propose(3, new Change.SetDelay(1));
        propose(0, new Change.RemoveGovernor(account(3)), new Change.RemoveGovernor(account(2)));
        approve(1, 2);

        assertThat(activeConfig().governance().orElseThrow().governors())
                .containsExactlyInAnyOrder(governor(0), governor(1));
        assertThat(status().governance().threshold()).isEqualTo(2);
        assertReverts(GovernanceContract.NotAGovernor.class, () -> propose(3, new Change.SetDelay(1)));
        assertReverts(
                GovernanceContract.ProposalVoid.class,
                () -> harness.call(account(0), new GovernanceContract.Approve(account(1), approvedBefore)));

        propose(0, new Change.AddGovernor(governor(3)));
        approve(1);
        assertThat(status().open()).extracting(OpenProposal::proposer).doesNotContain(account(3));
    }

    @Test
    void changesThatWouldBreakGovernanceCannotBeProposed() {
        fourGovernors(3, Duration.ZERO);
        Governor fresh = governor(4);
        List<Change> impossible = List.of(
                new Change.AddGovernor(new Governor("g4", account(1), fresh.recoveryKey())),
                new Change.AddGovernor(new Governor("G1", fresh.account(), fresh.recoveryKey())),
                new Change.AddGovernor(
                        new Governor("g4", fresh.account(), governor(1).recoveryKey())),
                new Change.AddGovernor(new Governor("g4", GovernanceContract.ACCOUNT, fresh.recoveryKey())),
                new Change.RemoveGovernor(fresh.account()),
                new Change.ReplaceGovernor(account(0), governor(1)),
                new Change.SetThresholds(0, 3),
                new Change.SetThresholds(5, 3),
                new Change.SetThresholds(3, 2),
                new Change.SetThresholds(3, Integer.MIN_VALUE + 3),
                new Change.SetDelay(-1),
                new Change.SetDelay(Governance.MAX_DELAY_MS + 1),
                new Change.AddValidator(validator("V", 1)));
        for (Change change : impossible) {
            assertReverts(GovernanceContract.ImpossibleChange.class, () -> propose(0, change));
        }
        Call<?>[] all = IntStream.range(0, 4)
                .mapToObj(i -> new Change.RemoveGovernor(account(i)))
                .toArray(Call<?>[]::new);
        assertReverts(GovernanceContract.ImpossibleChange.class, () -> propose(0, all));
    }

    @Test
    void noNamePassesForSeveral() {
        for (String name :
                List.of("assen, breda, cuijk, delft", "assen\" \"breda", "assen\nbreda", "assen\u201abreda")) {
            assertThatIllegalArgumentException().isThrownBy(() -> validator(name, 1));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new Governor(name, account(0), governor(0).recoveryKey()));
        }
    }

    @Test
    void aDecisionWaitsForItsDelayEvenIfItAbolishesTheDelay() throws ContractRevert {
        fourGovernors(3, DAY);
        propose(0, new Change.SetDelay(0));
        harness.advance(DAY);
        approve(1, 2);
        assertReverts(GovernanceContract.NotDecided.class, this::execute);
        harness.advance(DAY.minusMinutes(1));
        approve(3);
        assertReverts(GovernanceContract.NotDecided.class, this::execute);
        assertThat(harness.query(new GovernanceContract.Due(harness.now(), harness.nextHeight())))
                .isEmpty();

        harness.advance(Duration.ofMinutes(1));
        assertThat(harness.query(new GovernanceContract.Due(harness.now(), harness.nextHeight())))
                .hasSize(1);
        execute();
        assertThat(status().governance().delayMs()).isZero();
    }

    @Test
    void aRetractionCallsADecisionOffAndANewApprovalWaitsInFull() throws ContractRevert {
        fourGovernors(3, DAY);
        propose(0, new Change.SetDelay(0));
        approve(1, 2);
        harness.call(account(2), new GovernanceContract.Retract(account(0), proposal));
        harness.advance(DAY);
        assertReverts(GovernanceContract.NotDecided.class, this::execute);
        approve(2);
        assertReverts(GovernanceContract.NotDecided.class, this::execute);
        harness.advance(DAY);
        execute();
    }

    @Test
    void theOthersCanCancelAMinorityDecisionButOneAloneHasNoVeto() throws ContractRevert {
        fourGovernors(2, DAY);
        propose(0, new Change.RemoveGovernor(account(3)));
        approve(1);
        GovernanceContract.Oppose objection = new GovernanceContract.Oppose(account(0), proposal);
        assertReverts(GovernanceContract.NotAGovernor.class, () -> harness.call(account(9), objection));
        harness.call(account(3), objection);
        harness.call(account(3), objection);
        assertThat(status().open().get(0).runsFrom()).isPresent();

        harness.call(account(2), objection);
        harness.advance(DAY);
        assertReverts(GovernanceContract.NotDecided.class, this::execute);

        approve(2);
        harness.advance(DAY);
        execute();
        assertThat(status().governance().find(account(3))).isEmpty();
    }
}
