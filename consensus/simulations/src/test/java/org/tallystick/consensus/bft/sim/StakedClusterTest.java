package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.CandidateOf;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimStaking;
import org.tallystick.testkit.sim.byzantine.KeyOnly;
import org.tallystick.testkit.sim.scenario.Scenario;

/** Whole clusters whose validators are elected by stake. Tests make only the calls of people; the nodes do the rest. */
@Tag("slow")
class StakedClusterTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long STAKE = 1_000_000;
    private static final SimCrypto CRYPTO = SimCrypto.MOCK;
    private static final StakingContract STAKING = new StakingContract((evidence, validators, signatures) -> false);

    private SimCluster cluster;
    private SimCaller caller;

    private void start(int observers, String... byzantine) {
        SimCluster.Shape shape =
                new SimCluster.Shape(4, observers, 0, List.of(byzantine), Scenario.parameters(500, 2_000, 100), "bft");
        cluster =
                SimStaking.cluster(shape, CRYPTO, SimRuns.nodes(), 33, SimStaking.TERMS, Collections.nCopies(4, STAKE));
        caller = new SimCaller(cluster);
        cluster.startAll();
        cluster.run(2 * SECOND);
    }

    @AfterEach
    void nothingWasViolated() {
        assertThat(cluster.checks().violations()).isEmpty();
    }

    private static AccountId operator(int machine) {
        return SimStaking.operatorId(CRYPTO, machine);
    }

    private void call(Signer key, Call<?> call) {
        assertThat(caller.callForOutcomes(key, call).get(0).outcome()).isInstanceOf(Outcome.Succeeded.class);
    }

    private void asOperator(int machine, Call<?> call) {
        call(SimStaking.operator(CRYPTO, machine), call);
    }

    /** Any paid call gives the validators something to share. */
    private void payAFee() {
        call(CRYPTO.account(0), new Claim(operator(1)));
    }

    private Profile profile(int machine) {
        return caller.query(new CandidateOf(operator(machine))).orElseThrow();
    }

    private ValidatorSet validators() {
        return cluster.machine(1).ledger().config().validators();
    }

    private long powerOf(int machine) {
        OptionalInt seat = validators().indexOf(cluster.nodeOf(machine));
        return seat.isPresent() ? validators().power(seat.getAsInt()) : 0;
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, 60 * SECOND))
                .as(
                        "validators %s, violations %s",
                        validators(), cluster.checks().violations())
                .isTrue();
    }

    private void assertFallsIdle() {
        cluster.run(25 * SECOND);
        long height = cluster.checks().head();
        cluster.run(30 * SECOND);
        assertThat(cluster.checks().head()).isEqualTo(height);
        assertThat(caller.query(new Overview()).settled()).isTrue();
    }

    @Test
    void aNewcomerIsElectedVotesImmediatelyAndGetsItsFullPowerLater() {
        start(1);
        asOperator(4, SimStaking.register(cluster, 4, 3 * STAKE));

        await(() -> powerOf(4) > 0);
        assertThat(4 * powerOf(4)).isLessThanOrEqualTo(validators().totalPower());
        cluster.run(SECOND);
        assertThat(cluster.machine(4).ledger().health()).isEqualTo(Health.of(Health.State.RUNNING));

        await(() -> validators().powers().equals(List.of(1L, 1L, 1L, 1L, 3L)));
        assertFallsIdle();
        assertThat(validators().epoch()).isEqualTo(2);
    }

    @Test
    void aCandidateIsNotCutOffForPassingOnOffersThatLostTheirCover() {
        start(1);
        asOperator(4, SimStaking.register(cluster, 4, STAKE));
        Signer drained = CRYPTO.account(SimStaking.CLIENTS);
        for (int i = 0; i < 4_500; i++) {
            Transaction body = Transaction.builder(
                            GenesisCodec.chainId(cluster.genesis()), AccountCodec.idOf(drained.publicKey()))
                    .laneAndSequence(0, i)
                    .validUntil(caller.now().plusSeconds(30))
                    .call(TokenContract.ID, Bytes.EMPTY)
                    .fee(Fee.upTo(Amount.UNLIMITED))
                    .build();
            SignedTransaction offer = TransactionCodec.sign(body, List.of(drained));
            cluster.scheduler()
                    .after(SECOND / 4_000 * i, () -> cluster.network().pushTransaction(4, cluster.nodeOf(1), offer));
        }

        await(() -> powerOf(4) > 0);

        assertThat(cluster.network().penalties()).isEmpty();
    }

    /** A call without a fee in the name of the first validator's voting key. */
    private Transaction nodeTransaction(long sequence) {
        return Transaction.builder(
                        GenesisCodec.chainId(cluster.genesis()),
                        AccountCodec.idOf(CRYPTO.validator(0).publicKey()))
                .laneAndSequence(1, sequence)
                .validUntil(caller.now().plusSeconds(30))
                .call(StakingContract.ID, STAKING.codec().encode(new OpenRound(99)))
                .build();
    }

    @Test
    void aBacklogOfForgeriesDoesNotBlockANodesOwnTransaction() {
        start(0);
        List<TransactionSignature> forged =
                List.of(new TransactionSignature(CRYPTO.validator(0).publicKey(), Bytes.wrap(new byte[64])));
        List<SignedTransaction> forgeries = LongStream.rangeClosed(1, 64)
                .mapToObj(sequence -> new SignedTransaction(nodeTransaction(sequence), forged))
                .toList();
        List<SubmitResult> own = new ArrayList<>();

        cluster.machine(0).asApplication(ledger -> {
            int sent = 0;
            for (int client = 0; client < 20; client++) {
                boolean isTaken = true;
                while (isTaken) {
                    isTaken = !ledger.relayForOutcome(forgeries.get(sent++ % forgeries.size()), "client " + client)
                            .isDone();
                }
            }
            assertThat(sent).isGreaterThan(16_384);
            var unused = ledger.submitForOutcome(
                            TransactionCodec.sign(nodeTransaction(0), List.of(CRYPTO.validator(0))))
                    .thenAccept(own::add);
        });

        await(() -> !own.isEmpty());
        assertThat(own.get(0)).isInstanceOf(SubmitResult.Final.class);
    }

    @Test
    void aRichCandidateWhoseNodeIsDownIsNeverElected() {
        start(1);
        cluster.crash(4);
        asOperator(4, SimStaking.register(cluster, 4, 100 * STAKE));

        assertFallsIdle();

        assertThat(validators().epoch()).isZero();
        assertThat(profile(4).candidate().standing()).isEqualTo(Standing.SUSPENDED);
    }

    @Test
    void aRichNewcomerThatFailsRightAfterItsElectionDoesNotStallTheLedger() {
        start(1);
        asOperator(4, SimStaking.register(cluster, 4, 100 * STAKE));
        await(() -> powerOf(4) > 0);

        cluster.crash(4);

        await(() -> powerOf(4) == 0);
        payAFee();
    }

    @Test
    void anAbsenteeEarnsNothingIsSuspendedAndComesBack() {
        start(0);
        cluster.crash(0);
        asOperator(2, new Bond(operator(0), Amount.of(10 * STAKE)));

        await(() -> powerOf(0) == 0);
        assertThat(profile(0).candidate().standing()).isEqualTo(Standing.SUSPENDED);
        assertThat(profile(0).earned()).isEqualTo(Amount.ZERO);
        assertThat(profile(0).stake()).isEqualTo(Amount.of(11 * STAKE));

        cluster.start(0);
        await(() -> healthOf(0).contains("is suspended"));
        asOperator(0, new Resume());
        await(() -> validators().powers().equals(List.of(1L, 1L, 1L, 11L)));
        assertThat(healthOf(0)).doesNotContain("is suspended");
    }

    private String healthOf(int machine) {
        return cluster.machine(machine).ledger().health().describe();
    }

    @Test
    void aScriptWithAValidatorsKeysEarnsNothingAndIsSuspended() {
        start(0, KeyOnly.NAME);
        payAFee();

        await(() -> powerOf(0) == 0);

        assertThat(profile(0).candidate().standing()).isEqualTo(Standing.SUSPENDED);
        assertThat(profile(0).earned()).isEqualTo(Amount.ZERO);
        assertThat(caller.query(new Overview()).token().burned())
                .isEqualTo(profile(1).earned())
                .isNotEqualTo(Amount.ZERO);
        assertFallsIdle();
    }

    @Test
    void aValidatorWhoseVotesAlwaysComeTooLateEarnsInFullEvenAfterAMissedTurn() {
        start(0);
        payFees(8, 0);
        delayLinksOf(0, SECOND);
        payFees(4, 0);
        delayLinksOf(0, -4 * SECOND / 5); // leaves a round trip of 400 ms, with a view timeout of 500 ms
        cluster.run(3 * SECOND / 2); // the delayed messages arrive

        assertEarnsInFull(0);
    }

    @Test
    void aLeaderThatIgnoresItsSuccessorAndWithholdsItsBlocksCostsItNothing() {
        start(0);
        cluster.network().link(0, 1).setBlocked(true);
        cluster.network().link(1, 0).setBlocked(true);

        assertEarnsInFull(1);
    }

    private void delayLinksOf(int machine, long delay) {
        IntStream.range(0, 4).filter(other -> other != machine).forEach(other -> {
            cluster.network().link(machine, other).addDelay(delay, 0);
            cluster.network().link(other, machine).addDelay(delay, 0);
        });
    }

    private void payFees(int count, long pause) {
        for (int i = 0; i < count; i++) {
            payAFee();
            cluster.run(pause);
        }
    }

    /** First on a busy ledger, then on a nearly idle one. */
    private void assertEarnsInFull(int machine) {
        payFees(60, 0);
        payFees(SimStaking.TERMS.maxMissedRounds() + 1, 5 * SECOND);
        assertFallsIdle();

        assertThat(caller.query(new Overview()).token().burned()).isEqualTo(Amount.ZERO);
        assertThat(profile(machine).earned()).isEqualTo(profile(2).earned()).isNotEqualTo(Amount.ZERO);
    }

    @Test
    void afterARecoveryTheLostValidatorsAreSuspendedAndOneThatReturnsIsElected() {
        start(0);
        cluster.crash(2);
        cluster.crash(3);
        RecoveryCertificate recovery =
                cluster.governors().recovery(1, validators().validators().subList(0, 2));
        Hash id = recovery.statement().id(GenesisCodec.chainId(cluster.genesis()));
        cluster.machine(0).asApplication(ledger -> ledger.governance().acceptRecovery(id));
        cluster.machine(1).asApplication(ledger -> ledger.governance().recover(recovery));
        await(() -> validators().epoch() == 1);
        assertFallsIdle();
        assertThat(profile(2).candidate().standing()).isEqualTo(Standing.SUSPENDED);

        cluster.start(2);
        cluster.machine(2).asApplication(ledger -> ledger.governance().acceptRecovery(id));
        asOperator(2, new Resume());

        await(() -> validators().powers().equals(List.of(1L, 1L, 1L)));
    }

    @Test
    void anEquivocatorIsReportedByTheNodesAndLosesStakeAndSeat() {
        start(0, "equivocating");
        for (int i = 0; i < 100 && cluster.checks().evidenceCount() == 0; i++) {
            payAFee();
        }
        assertThat(cluster.checks().evidenceCount()).isPositive();

        await(() -> powerOf(0) == 0);

        assertThat(profile(0).candidate().standing()).isEqualTo(Standing.CONVICTED);
        assertThat(profile(0).stake()).isEqualTo(Amount.of(STAKE * 9 / 10));
        assertFallsIdle();
    }
}
