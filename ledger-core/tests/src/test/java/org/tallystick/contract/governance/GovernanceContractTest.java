package org.tallystick.contract.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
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
import org.tallystick.testkit.sim.SimContracts;

class GovernanceContractTest {
    private static final Instant LATER = Instant.ofEpochMilli(1_700_010_000_000L);

    private final List<AccountId> governors = IntStream.range(0, 4)
            .mapToObj(i -> AccountCodec.idOf(MockSigner.numbered(100 + i).publicKey()))
            .sorted()
            .toList();
    private final ContractTestHarness harness = new ContractTestHarness(new GovernanceContract(), new AccessContract());
    private final LedgerConfig genesis = new LedgerConfig(
                    new ValidatorSet(0, List.of(validator(0), validator(1), validator(2), validator(3))),
                    Parameters.DEFAULT)
            .with(seats());
    private Hash proposal;

    private static Validator validator(int number) {
        return new Validator(
                "v" + number,
                MockSigner.numbered(number).publicKey(),
                new NodeId(MockSigner.numbered(1_000 + number).publicKey()));
    }

    private Governance seats() {
        List<Governor> all = new ArrayList<>();
        for (int i = 0; i < governors.size(); i++) {
            all.add(new Governor(
                    "g" + i, governors.get(i), MockSigner.numbered(200 + i).publicKey()));
        }
        all.sort(Comparator.comparing(Governor::account));
        return new Governance(all, 3, 3);
    }

    @BeforeEach
    void begin() {
        harness.replaceState(GovernanceState.of(genesis));
        harness.skip(10);
    }

    private GovernanceStatus status() {
        try {
            return harness.query(new GovernanceContract.Status());
        } catch (ContractRevert e) {
            throw new AssertionError(e);
        }
    }

    private void propose(int governor, Call<?>... changes) throws ContractRevert {
        proposeAt(0, governor, changes);
    }

    private void proposeAt(long height, int governor, Call<?>... changes) throws ContractRevert {
        long epoch = status().activeConfig(harness.nextHeight()).epoch();
        Proposal wanted = new Proposal(epoch, height, LATER, encoded(changes), "because", List.of());
        proposal = harness.call(governors.get(governor), new GovernanceContract.Propose(wanted));
    }

    private void approve(int governor, int proposer) throws ContractRevert {
        harness.call(governors.get(governor), new GovernanceContract.Approve(governors.get(proposer), proposal));
    }

    private void ready(int newcomer, long height, Hash block, Duration validFor) throws ContractRevert {
        Readiness word = Readiness.sign(
                ContractTestHarness.CHAIN,
                MockSigner.numbered(newcomer),
                validator(newcomer).node(),
                height,
                block,
                harness.now().plus(validFor));
        harness.call(governors.get(0), new GovernanceContract.Ready(word));
    }

    private void ready(int newcomer) throws ContractRevert {
        long height = harness.nextHeight() - 3;
        ready(newcomer, height, ContractTestHarness.hashOf(height), Duration.ofMinutes(1));
    }

    private void assertRejected(Class<?> reason, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        e -> assertThat(e.reason().orElseThrow()).isInstanceOf(reason));
    }

    private static Change settings(int lanes) {
        Parameters base = Parameters.DEFAULT;
        return new Change.SetParameters(base.toBuilder().maxLanes(lanes).build());
    }

    @Test
    void theGovernorsChangeTheTimeZoneThatContractsRead() throws ContractRevert {
        StateReader state = key -> Optional.ofNullable(harness.state().get(key));
        propose(
                0,
                new Change.SetParameters(
                        Parameters.DEFAULT.toBuilder().timeZone("JST-9").build()));
        approve(1, 0);
        assertThat(GovernanceState.timeZone(state)).isEqualTo("UTC0");
        approve(2, 0);
        assertThat(GovernanceState.timeZone(state)).isEqualTo("JST-9");

        harness.skip(5);
        propose(0, new Change.SetParameters(Parameters.DEFAULT));
        approve(1, 0);
        approve(2, 0);
        assertThat(GovernanceState.timeZone(state)).isEqualTo("UTC0");
    }

    @Test
    void enoughApprovalsScheduleAChangeOfParametersForTheNextBlock() throws ContractRevert {
        propose(0, settings(7));
        approve(1, 0);
        approve(1, 0);
        assertThat(status().scheduled()).isEmpty();
        approve(2, 0);
        ScheduledChange change = status().scheduled().orElseThrow();
        long boundary = harness.nextHeight();
        assertThat(change.boundary()).isEqualTo(boundary);
        assertThat(change.config().epoch()).isEqualTo(1);
        assertThat(change.config().parameters().maxLanes()).isEqualTo(7);
        assertThat(status().activeConfig(boundary)).isEqualTo(genesis);
        assertThat(status().activeConfig(boundary + 1)).isEqualTo(change.config());
        assertThat(status().open()).isEmpty();
    }

    @Test
    void nothingIsDecidedBetweenADecisionAndItsBoundary() throws ContractRevert {
        propose(0, settings(7));
        approve(1, 0);
        approve(2, 0);
        assertRejected(GovernanceContract.ChangeUnderWay.class, () -> propose(0, settings(8)));
        harness.skip(5);
        propose(0, settings(8));
        assertThat(status().open()).hasSize(1);
    }

    @Test
    void aHeightFarAheadIsScheduledLaterByAnybody() throws ContractRevert {
        long height = harness.nextHeight() + 50;
        proposeAt(height, 0, settings(7));
        approve(1, 0);
        approve(2, 0);
        assertThat(status().scheduled()).isEmpty();
        GovernanceContract.Execute call = new GovernanceContract.Execute(governors.get(0), proposal);
        AccountId anybody = AccountCodec.idOf(MockSigner.numbered(77).publicKey());
        assertRejected(GovernanceContract.NotDecided.class, () -> harness.call(anybody, call));
        assertThat(harness.query(new GovernanceContract.Due(harness.now(), height - 1)))
                .isEmpty();
        assertThat(harness.query(new GovernanceContract.Due(harness.now(), height)))
                .containsExactly(call);
        harness.skip(height - harness.nextHeight());
        harness.call(anybody, call);
        assertThat(status().scheduled().orElseThrow().boundary()).isEqualTo(height + 1);
    }

    @Test
    void onlyGovernorsProposeAndApprove() throws ContractRevert {
        AccountId nonMember = AccountCodec.idOf(MockSigner.numbered(77).publicKey());
        Proposal wanted = Proposal.of(0, LATER, encoded(settings(7)));
        assertRejected(
                GovernanceContract.NotAGovernor.class,
                () -> harness.call(nonMember, new GovernanceContract.Propose(wanted)));
        propose(0, settings(7));
        assertRejected(
                GovernanceContract.NotAGovernor.class,
                () -> harness.call(nonMember, new GovernanceContract.Approve(governors.get(0), proposal)));
    }

    @Test
    void aNewcomerCountsOnlyAfterItHasShownThatItHasCaughtUp() throws ContractRevert {
        assertRejected(GovernanceContract.NotExpected.class, () -> ready(4));
        propose(0, new Change.AddValidator(validator(4)));
        approve(1, 0);
        approve(2, 0);
        assertThat(status().scheduled()).isEmpty();
        long height = harness.nextHeight();
        assertRejected(
                GovernanceContract.NotReady.class,
                () -> ready(4, height - 3, ContractTestHarness.hashOf(height - 4), Duration.ofMinutes(1)));
        assertRejected(
                GovernanceContract.NotReady.class,
                () -> ready(4, height + 5, ContractTestHarness.hashOf(height + 5), Duration.ofMinutes(1)));
        assertRejected(
                GovernanceContract.NotReady.class,
                () -> ready(
                        4, height - 3, ContractTestHarness.hashOf(height - 3), Readiness.MAX_VALIDITY.plusSeconds(1)));
        ready(4);
        assertThat(status().scheduled().orElseThrow().config().validators().size())
                .isEqualTo(5);
    }

    @Test
    void readinessExpires() throws ContractRevert {
        propose(0, new Change.AddValidator(validator(4)));
        ready(4);
        harness.skip(100); // a second each, and the word counts for sixty
        approve(1, 0);
        approve(2, 0);
        assertThat(status().scheduled()).isEmpty();
        ready(4);
        assertThat(status().scheduled()).isPresent();
    }

    @Test
    void anotherKeysSignatureShowsNothing() throws ContractRevert {
        propose(0, new Change.AddValidator(validator(4)));
        long height = harness.nextHeight() - 2;
        Readiness forged = Readiness.sign(
                ContractTestHarness.CHAIN,
                MockSigner.numbered(5),
                validator(4).node(),
                height,
                ContractTestHarness.hashOf(height),
                harness.now().plusSeconds(1));
        Readiness claimed = new Readiness(
                validator(4).key(),
                forged.node(),
                forged.height(),
                forged.block(),
                forged.validUntil(),
                forged.signature());
        assertRejected(
                GovernanceContract.NotReady.class,
                () -> harness.call(governors.get(0), new GovernanceContract.Ready(claimed)));
    }

    @Test
    void aProposalIsVoidInTheNextEpoch() throws ContractRevert {
        propose(3, settings(9));
        Hash old = proposal;
        propose(0, settings(7));
        approve(1, 0);
        approve(2, 0);
        harness.skip(2);
        assertRejected(
                GovernanceContract.ProposalVoid.class,
                () -> harness.call(governors.get(1), new GovernanceContract.Approve(governors.get(3), old)));
    }

    @Test
    void aProposalOfAnotherEpochOrOfThePastOpensNoDoors() {
        Proposal wanted = Proposal.of(3, LATER, encoded(settings(7)));
        assertThat(wanted.isValidAt(3, LATER)).isTrue();
        assertThat(wanted.isValidAt(3, LATER.plusMillis(1))).isFalse();
        assertThat(wanted.isValidAt(4, LATER)).isFalse();
    }

    @Test
    void impossibleChangesAreRejectedImmediately() {
        assertRejected(
                GovernanceContract.ImpossibleChange.class,
                () -> propose(0, new Change.RemoveValidator(validator(9).key())));
        assertRejected(
                GovernanceContract.ImpossibleChange.class, () -> propose(0, new Change.AddValidator(validator(2))));
    }

    @Test
    void whatTheEngineCannotRunWithIsRejectedImmediately() throws ContractRevert {
        ContractTestHarness strict = new ContractTestHarness(new GovernanceContract(config -> {
            if (config.validators().size() > 4 || config.parameters().maxLanes() > 8) {
                throw new IllegalArgumentException("at most 4 validators and 8 lanes");
            }
        }));
        List<Governor> onlyGovernor = List.of(
                new Governor("g", governors.get(0), MockSigner.numbered(200).publicKey()));
        strict.replaceState(GovernanceState.of(genesis.with(new Governance(onlyGovernor, 1, 1))));
        for (Change change : List.of(settings(9), new Change.AddValidator(validator(4)))) {
            assertRejected(
                    GovernanceContract.ImpossibleChange.class,
                    () -> strict.call(
                            governors.get(0), new GovernanceContract.Propose(Proposal.of(0, LATER, encoded(change)))));
        }
        strict.call(governors.get(0), new GovernanceContract.Propose(Proposal.of(0, LATER, encoded(settings(8)))));
    }

    @Test
    void oneGovernorCannotTakeAwayTheReadinessOfAnothersNewcomer() throws ContractRevert {
        propose(3, new Change.AddValidator(validator(4)));
        propose(0, new Change.AddValidator(validator(4)));
        Hash wanted = proposal;
        ready(4);
        harness.call(governors.get(3), new GovernanceContract.Withdraw());
        for (int governor = 1; governor <= 2; governor++) {
            harness.call(governors.get(governor), new GovernanceContract.Approve(governors.get(0), wanted));
        }
        assertThat(status().scheduled()).isPresent();
    }

    @Test
    void readinessOfOneNodeDoesNotCountForAnotherWithTheSameKey() throws ContractRevert {
        propose(3, new Change.AddValidator(validator(4)));
        Validator elsewhere =
                new Validator("v4", validator(4).key(), validator(5).node());
        propose(0, new Change.AddValidator(elsewhere));
        ready(4);
        approve(1, 0);
        approve(2, 0);
        assertThat(status().scheduled()).isEmpty();
    }

    @Test
    void aKeyIsReplacedInItsPlace() throws ContractRevert {
        Validator rotated = new Validator(
                "v1", MockSigner.numbered(50).publicKey(), validator(1).node());
        propose(0, new Change.ReplaceValidator(validator(1).key(), rotated));
        approve(1, 0);
        approve(2, 0);
        long height = harness.nextHeight() - 1;
        Readiness word = Readiness.sign(
                ContractTestHarness.CHAIN,
                MockSigner.numbered(50),
                rotated.node(),
                height,
                ContractTestHarness.hashOf(height),
                harness.now().plusSeconds(5));
        harness.call(governors.get(2), new GovernanceContract.Ready(word));
        assertThat(status().scheduled().orElseThrow().config().validators().get(1))
                .isEqualTo(rotated);
    }

    @Test
    void thePreviewSaysWhatTheLedgerWouldBear() {
        MembershipPreview fewer = MembershipPreview.of(
                genesis, List.of(new Change.RemoveValidator(validator(3).key())));
        assertThat(fewer.before()).isEqualTo(new MembershipPreview.Tolerance(4, 1, 3));
        assertThat(fewer.after()).isEqualTo(new MembershipPreview.Tolerance(3, 0, 3));
        assertThat(fewer.warnings())
                .containsExactly(
                        new MembershipPreview.Warning.ToleratesFewer(1, 0),
                        new MembershipPreview.Warning.ToleratesNone(3));
        assertThat(MembershipPreview.of(fewer.config(), List.of(new Change.SetDelay(1)))
                        .warnings())
                .as("of a change that leaves the validators as they are")
                .isEmpty();
        MembershipPreview more = MembershipPreview.of(genesis, List.of(new Change.AddValidator(validator(4))));
        assertThat(more.newcomers()).containsExactly(validator(4));
        assertThat(more.warnings()).isEmpty();
        MembershipPreview others = MembershipPreview.of(
                genesis,
                List.of(
                        new Change.ReplaceValidator(validator(0).key(), validator(5)),
                        new Change.ReplaceValidator(validator(1).key(), validator(6))));
        assertThat(others.warnings()).containsExactly(new MembershipPreview.Warning.DependsOnNewcomers(2, 3));
    }

    private static List<EncodedCall> encoded(Call<?>... calls) {
        return Stream.of(calls).map(SimContracts::encode).toList();
    }

    private static Call<?> grant(AccountId account) {
        return new AccessContract.Grant(
                new AccessContract.Holder("payer", account, "delft"), AccessContract.Terms.UNLIMITED);
    }

    private List<AccessContract.Held> payers() throws ContractRevert {
        return harness.query(new AccessContract.HoldersOf("payer", Optional.empty()));
    }

    private void executeByAnybody() throws ContractRevert {
        harness.call(harness.account("anybody"), new GovernanceContract.Execute(governors.get(0), proposal));
    }

    @Test
    void governorsMakeCallsTogether() throws ContractRevert {
        proposeAt(harness.nextHeight() + 10, 0, grant(governors.get(1)), settings(7), grant(governors.get(2)));
        approve(1, 0);
        assertRejected(GovernanceContract.NotDecided.class, this::executeByAnybody);
        approve(2, 0);
        assertRejected(GovernanceContract.NotDecided.class, this::executeByAnybody); // it is too early
        harness.skip(10);
        assertThat(payers()).isEmpty();
        executeByAnybody();
        assertThat(payers()).hasSize(2);
        assertThat(status().scheduled().orElseThrow().config().parameters().maxLanes())
                .isEqualTo(7);
        harness.skip(5);
        assertRejected(GovernanceContract.UnknownProposal.class, this::executeByAnybody);
    }

    @Test
    void callsTakeEffectAllOrNone() throws ContractRevert {
        AccountId common = GovernanceContract.ACCOUNT;
        propose(0, grant(common), settings(7), new AccessContract.Renounce("root", ""), grant(governors.get(1)));
        approve(1, 0);
        approve(2, 0);
        assertThat(harness.events())
                .containsExactly(
                        new GovernanceContract.Approved(proposal),
                        new GovernanceContract.Postponed(proposal, "access", "LastAdmin"));
        assertRejected(AccessContract.LastAdmin.class, this::executeByAnybody);
        assertThat(payers()).isEmpty();
        assertThat(status().open().get(0).approvals()).hasSize(3);
        harness.call(governors.get(1), new GovernanceContract.Retract(governors.get(0), proposal));
        assertRejected(GovernanceContract.NotDecided.class, this::executeByAnybody);
        assertThat(status().scheduled()).isEmpty();
    }

    @Test
    void callsOfNoContractAreRejected() throws ContractRevert {
        assertRejected(GovernanceContract.ImpossibleChange.class, () -> propose(0, new GovernanceContract.Withdraw()));
        for (String contract : List.of("missing", "access")) {
            proposal = harness.call(
                    governors.get(0),
                    new GovernanceContract.Propose(
                            Proposal.of(0, LATER, List.of(new EncodedCall(contract, Bytes.utf8("nonsense"))))));
            approve(1, 0);
            approve(2, 0);
            assertThatExceptionOfType(ContractRevert.class)
                    .isThrownBy(this::executeByAnybody)
                    .extracting(ContractRevert::code)
                    .isEqualTo(contract.equals("access") ? "malformed-call" : "unknown-contract");
        }
    }

    @Test
    void aGovernorAloneChangesNothing() {
        for (Call<?> call : List.of(settings(7), new Change.RemoveGovernor(governors.get(1)))) {
            assertRejected(GovernanceContract.NeedsProposal.class, () -> harness.call(governors.get(0), call));
        }
    }

    @Test
    void theVotesOfAReplacedGovernorNoLongerCount() throws ContractRevert {
        AccountId successor = harness.account("successor");
        propose(1, settings(7));
        approve(3, 1);
        GovernanceContract.Approve earlier = new GovernanceContract.Approve(governors.get(1), proposal);
        propose(
                0,
                new Change.ReplaceGovernor(
                        governors.get(3),
                        new Governor(
                                "successor", successor, MockSigner.numbered(300).publicKey())));
        approve(1, 0);
        approve(2, 0);

        harness.skip(1);
        assertRejected(GovernanceContract.NotAGovernor.class, () -> propose(3, settings(8)));
        assertRejected(GovernanceContract.ProposalVoid.class, () -> harness.call(successor, earlier));
        assertRejected(GovernanceContract.ProposalVoid.class, () -> harness.call(governors.get(0), earlier));
    }
}
