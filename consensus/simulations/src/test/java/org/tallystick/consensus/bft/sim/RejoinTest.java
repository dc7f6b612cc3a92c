package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.RawContract;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;

/** Validator 3 of four cannot reproduce a block that the others certify. Node 4 is an observer. */
@Tag("slow")
class RejoinTest {
    private static final long SECOND = 1_000_000_000L;

    private SimCluster cluster;
    private int accounts = 10_000;
    private int byzantineBroadcastsLeft = Integer.MAX_VALUE;
    private boolean holdsVotesBack;
    private Runnable onProposal = () -> {};

    /** The engine {@code bft}, whose Byzantine validator stops after a number of broadcasts. */
    private final class StoppingEngine implements SimEngine, ByzantineBehaviour {
        @Override
        public String name() {
            return BftEngine.NAME;
        }

        @Override
        public ConsensusEngine engine() {
            return new BftEngine();
        }

        @Override
        public ConsensusEngine twin() {
            return engine();
        }

        @Override
        public ByzantineBehaviour behaviour(String name) {
            return this;
        }

        @Override
        public ConsensusProtocol corrupt(
                ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
            return new ConsensusProtocol() {
                @Override
                public void handle(EngineEvent event, Consumer<Effect> effects) {
                    honest.handle(event, effect -> {
                        if (byzantineBroadcastsLeft > 0) {
                            byzantineBroadcastsLeft -= effect instanceof Effect.Broadcast ? 1 : 0;
                            if (holdsVotesBack && byzantineBroadcastsLeft == 0) {
                                cutLinksToValidatorOne();
                            }
                            effects.accept(effect);
                        }
                    });
                }

                @Override
                public EngineStatus status() {
                    return honest.status();
                }
            };
        }
    }

    private void cutLinksToValidatorOne() {
        Stream.of(0, 2, 3, 4).forEach(from -> cluster.network().link(from, 1).setBlocked(true));
    }

    private void open(SimEngine engine, String... byzantine) {
        open(engine, new LedgerNodes(engine).withAutoRejoin(true), byzantine);
    }

    private void open(SimEngine engine, LedgerNodes nodes, String... byzantine) {
        Parameters parameters = Parameters.DEFAULT.toBuilder()
                .engineSettings(engine.settingsUnderFaults())
                .build();
        SimCluster.Shape shape = new SimCluster.Shape(4, 1, 0, List.of(byzantine), parameters, engine.name());
        cluster = SimCluster.withUncheckedContract(shape, SimCrypto.MOCK, nodes, 5, 0);
        cluster.checks().joinsFromSnapshot(3);
        cluster.setProbe(new SimProbe() {
            @Override
            public void effect(int machine, long now, Effect effect) {
                if (effect instanceof Effect.Broadcast broadcast
                        && broadcast.block().isPresent()) {
                    onProposal.run();
                }
            }
        });
        cluster.startAll();
        cluster.run(3 * SECOND);
        awaitFinal(submit("a"));
        cluster.run(SECOND);
    }

    private Ledger ledger(int machine) {
        return cluster.machine(machine).ledger();
    }

    private CompletableFuture<SubmitResult> submit(String call) {
        return submit(UncheckedContract.ID, call);
    }

    private CompletableFuture<SubmitResult> submit(ContractId contract, String call) {
        return submit(cluster.crypto().account(accounts++), contract, Bytes.utf8(call));
    }

    private CompletableFuture<SubmitResult> submitAsGovernor(int governor, Call<?> call) {
        EncodedCall encoded = SimContracts.encode(call);
        return submit(
                SimGovernors.signer(cluster.crypto(), governor), new ContractId(encoded.contract()), encoded.call());
    }

    private CompletableFuture<SubmitResult> submit(Signer sender, ContractId contract, Bytes call) {
        Transaction body = Transaction.builder(ledger(1).chainId(), AccountCodec.idOf(sender.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(SimClock.EPOCH_MS + 1_800_000))
                .call(contract, call)
                .build();
        List<CompletableFuture<SubmitResult>> result = new ArrayList<>();
        cluster.machine(1)
                .asApplication(
                        ledger -> result.add(ledger.submitForOutcome(TransactionCodec.sign(body, List.of(sender)))));
        return result.get(0);
    }

    private void await(BooleanSupplier condition, int seconds) {
        assertThat(cluster.scheduler().runUntil(condition, seconds * SECOND))
                .as(() -> ledger(3).health().describe())
                .isTrue();
        assertThat(cluster.checks().violations()).isEmpty();
    }

    private Receipt awaitFinal(CompletableFuture<SubmitResult> call) {
        await(call::isDone, 10);
        return call.join().receiptOrThrow();
    }

    private List<Health.Finding> warnings() {
        await(() -> ledger(3).health().isRunning(), 10);
        return ledger(3).health().findings(Health.Cause.UNREPRODUCED_BLOCK);
    }

    @ParameterizedTest
    @CsvSource({"aaab,false", "aaab,true", "aaaE,false"})
    void oneFaultyValidatorAndOneCallDoNotHaltTheLedger(String call, boolean restarts) {
        open(new BftSimEngine());
        Receipt offender =
                awaitFinal(Stream.of("a", call, "a").map(this::submit).toList().get(1));
        cluster.crash(0);
        if (restarts) {
            await(
                    () -> ledger(3)
                            .health()
                            .reason()
                            .flatMap(reason -> reason.detail("snapshot"))
                            .isPresent(),
                    10);
            cluster.crash(3);
            cluster.start(3);
        }

        awaitFinal(submit("a"));

        assertThat(warnings())
                .singleElement()
                .extracting(Health.Finding::text)
                .asString()
                .contains("block " + offender.height(), offender.transactionId() + " in contract unchecked");
        assertThat(ledger(3).operations().metrics().series())
                .anyMatch(series -> series.labels().containsValue("UNREPRODUCED_BLOCK") && series.value() == 1);
        assertThat(cluster.checks().evidenceCount()).isZero();
        cluster.crash(3);
        cluster.start(3);
        awaitFinal(submit("a"));
        assertThat(warnings()).hasSize(1);

        DivergenceEvidence evidence =
                onNode3(LedgerOperations::divergenceEvidence).get(0);
        assertThat(evidence.height()).isEqualTo(offender.height());
        assertThat(evidence.stateRoot().isPresent()).isEqualTo(call.equals("aaab"));
        assertThat(evidence.stateRoot())
                .isNotEqualTo(Optional.of(evidence.certified().stateRoot()));
        onNode3(operations -> operations.acknowledgeDivergence(offender.height() - 1));
        assertThat(warnings()).hasSize(1);
        onNode3(operations -> operations.acknowledgeDivergence(offender.height()));
        assertThat(warnings()).isEmpty();
    }

    private <T> T onNode3(Function<LedgerOperations, CompletableFuture<T>> operation) {
        List<CompletableFuture<T>> result = new ArrayList<>();
        cluster.machine(3).asApplication(ledger -> result.add(operation.apply(ledger.operations())));
        await(result.get(0)::isDone, 10);
        return result.get(0).join();
    }

    /** The numbers of earlier blocks make validators 2, 0 and 1 the leader. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3})
    void aValidatorThatNotarizesTheCallAndWithholdsItsFinalizeVoteDoesNotHaltTheLedger(int earlierBlocks) {
        open(new StoppingEngine(), "stopping");
        for (int i = 0; i < earlierBlocks; i++) {
            awaitFinal(submit("a"));
            cluster.run(SECOND);
        }
        byzantineBroadcastsLeft = 1;
        awaitFinal(submit("aaab"));
        awaitFinal(submit("a"));
        assertThat(warnings()).hasSize(1);
    }

    /** Validator 0 notarizes the call and stops. Validator 1 times out before it sees the notarization. */
    private CompletableFuture<SubmitResult> splitVotesOn(String call) {
        return splitVotesOn(UncheckedContract.ID, call);
    }

    private CompletableFuture<SubmitResult> splitVotesOn(ContractId contract, String call) {
        byzantineBroadcastsLeft = 1;
        holdsVotesBack = true;
        CompletableFuture<SubmitResult> offender = submit(contract, call);
        cluster.run(3 * SECOND / 2);
        cluster.crash(0);
        holdsVotesBack = false;
        cluster.healNetwork();
        assertThat(offender).isNotDone();
        return offender;
    }

    @ParameterizedTest
    @CsvSource({"aaab,false", "aaab,true", "aaaE,false"})
    void votesSplitBetweenNullifyAndFinalizeDoNotHaltTheLedger(String call, boolean restarts) {
        open(new StoppingEngine(), "stopping");
        CompletableFuture<SubmitResult> offender = splitVotesOn(call);
        CompletableFuture<SubmitResult> second = submit("aaba");
        CompletableFuture<SubmitResult> honest = submit("a");
        if (restarts) {
            cluster.crash(3);
            cluster.start(3);
        }

        awaitFinal(offender);
        awaitFinal(honest);

        assertThat(second).as("a call that no quorum has reproduced").isNotDone();
        assertThat(warnings()).hasSize(1);
        assertThat(cluster.checks().evidenceCount()).isZero();
    }

    /** Only validator 3 sees the notarization before it times out. */
    private void splitVotesOnNextProposal() {
        onProposal = () ->
                Stream.of(1, 2, 4).forEach(to -> cluster.network().link(3, to).setBlocked(true));
        cluster.run(20 * SECOND);
        assertThat(ledger(1).config().epoch()).isZero();
        onProposal = () -> {};
        cluster.healNetwork();
    }

    /** Returns the approval that a proposal to change a parameter still needs. */
    private GovernanceContract.Approve almostEndTheEpoch() {
        Parameters changed =
                Parameters.DEFAULT.toBuilder().maxBlockTransactions(1_000).build();
        Instant expiry = Instant.ofEpochMilli(SimClock.EPOCH_MS + 1_800_000);
        Proposal proposal = Proposal.of(0, expiry, List.of(SimContracts.encode(new Change.SetParameters(changed))));
        awaitFinal(submitAsGovernor(0, new GovernanceContract.Propose(proposal)));
        CompletableFuture<Optional<GovernanceStatus>> status =
                ledger(1).governance().status();
        await(status::isDone, 1);
        OpenProposal open = status.join().orElseThrow().open().get(0);
        GovernanceContract.Approve approval = new GovernanceContract.Approve(open.proposer(), open.id());
        awaitFinal(submitAsGovernor(1, approval));
        return approval;
    }

    /** The call shares its block with the last approval. Validator 0 splits the votes on that block, and may help to finalize it. */
    @ParameterizedTest
    @CsvSource({"0,2,false", "1,1,false", "1,2,false", "1,1,true"})
    void splitVotesAtTheEndOfAnEpochDoNotHaltTheLedger(int earlierBlocks, int broadcasts, boolean splitsBoundary) {
        open(new StoppingEngine(), "stopping");
        GovernanceContract.Approve approval = almostEndTheEpoch();
        for (int i = 0; i < earlierBlocks; i++) {
            awaitFinal(submit("a"));
        }
        cluster.run(SECOND);
        byzantineBroadcastsLeft = broadcasts;
        holdsVotesBack = true;
        CompletableFuture<SubmitResult> offender = submit("aaab");
        CompletableFuture<SubmitResult> approved = submitAsGovernor(2, approval);
        cluster.run(3 * SECOND / 2);
        cluster.crash(0);
        cluster.healNetwork();
        if (splitsBoundary) {
            splitVotesOnNextProposal();
        }

        await(() -> ledger(3).config().epoch() == 1, 60);

        awaitFinal(submit("a"));
        assertThat(awaitFinal(offender).height()).isEqualTo(awaitFinal(approved).height());
        assertThat(warnings()).hasSize(1);
        assertThat(cluster.checks().evidenceCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCertifiedCallThatNeverReturnsIsSkipped(boolean splitsVotes) {
        open(new StoppingEngine(), "stopping");
        CompletableFuture<SubmitResult> offender = splitsVotes ? splitVotesOn("aaaS") : submit("aaaS");
        await(offender::isDone, 60);
        cluster.crash(0);

        CompletableFuture<SubmitResult> honest = submit("a");
        await(honest::isDone, 60);

        awaitFinal(honest);
        assertThat(warnings())
                .singleElement()
                .extracting(Health.Finding::text)
                .asString()
                .contains("deadline", awaitFinal(offender).transactionId() + " in contract unchecked");
    }

    /** Opens a ledger whose token contract computes for the seconds that the array then has. */
    private void openWithCost(long[] seconds) {
        SimEngine engine = new StoppingEngine();
        LedgerNodes nodes = new LedgerNodes(
                engine,
                machine -> new RawContract(TokenContract.ID, (call, context) -> {
                    cluster.machine(machine).runtime().compute(seconds[0] * SECOND);
                    return Bytes.EMPTY;
                }));
        open(engine, nodes.withAutoRejoin(true), "stopping");
        cluster.setFaultyContract(TokenContract.ID);
    }

    @Test
    void aNotarizedCallThatBecomesSlowOnAllNodesIsExecutedWithMoreTime() {
        long[] seconds = {0};
        openWithCost(seconds);
        cluster.crash(4);
        cluster.crash(3);
        splitVotesOn(TokenContract.ID, "slow");
        seconds[0] = 30;
        Stream.of(1, 2).forEach(cluster::crash);
        Stream.of(1, 2, 3).forEach(cluster::start);

        await(() -> ledger(2).health().describe().contains("block 2 timed out on this node, at transaction"), 60);
        await(
                () -> Stream.of(1, 2, 3)
                        .allMatch(machine -> ledger(machine).head().height() >= 2),
                200);

        awaitFinal(submit("a"));
        assertThat(ledger(2).health().describe()).doesNotContain("timed out on this node");
    }

    @Test
    void aSlowFinalCallIsImportedAgainIfNoPeerOffersASnapshot() {
        long[] seconds = {0};
        openWithCost(seconds);
        cluster.crash(3);
        long height = awaitFinal(submit(TokenContract.ID, "slow")).height();
        cluster.run(SECOND);
        seconds[0] = 30;
        cluster.start(3);
        await(
                () -> ledger(3)
                        .health()
                        .reason()
                        .flatMap(reason -> reason.detail("snapshot"))
                        .isPresent(),
                60);
        cluster.partition(true, new int[] {0, 1, 2, 4}, new int[] {3});
        cluster.run(90 * SECOND);
        cluster.healNetwork();

        cluster.run(60 * SECOND);

        assertThat(ledger(3).head().height()).isGreaterThanOrEqualTo(height);
        assertThat(warnings()).as("executed, not skipped").isEmpty();
    }

    @Test
    void aValidatorRejoinsWhileTheOthersKeepFinalizing() {
        open(new BftSimEngine());
        long height = awaitFinal(submit("aaab")).height();
        for (int i = 0; i < 40; i++) {
            awaitFinal(submit("a"));
            cluster.run(SECOND / 2);
        }
        assertThat(ledger(3).head().height()).isGreaterThan(height);
        cluster.crash(0);
        awaitFinal(submit("a"));
    }

    @Test
    void repeatedRejoinsBackOffAndKeepTheFirstWarning() {
        open(new BftSimEngine());
        List<Long> heights = new ArrayList<>();
        for (long delay : new long[] {0, 1, 2, 4, 8, 16, 32, 32}) {
            long height = awaitFinal(submit("aaab")).height();
            long start = cluster.scheduler().now();
            await(() -> ledger(3).head().height() >= height, 60);
            assertThat((cluster.scheduler().now() - start) / SECOND).isBetween(delay, delay + 5);
            heights.add(height);
        }
        assertThat(warnings())
                .extracting(finding -> Long.valueOf(finding.details().get("height")))
                .containsExactly(heights.get(0), heights.get(5), heights.get(6), heights.get(7));
    }

    @ParameterizedTest
    @CsvSource({"bft,true,aaaab,4", "bft,false,aaab,3", "poa,true,aaab,3"})
    void observersAuthoritiesAndValidatorsThatOptOutFail(String name, boolean autoRejoin, String call, int machine) {
        SimEngine engine = name.equals("poa") ? new PoaSimEngine() : new BftSimEngine();
        open(engine, new LedgerNodes(engine).withAutoRejoin(autoRejoin));
        awaitFinal(submit(call));
        await(() -> ledger(machine).health().isBlockedBy(Health.Cause.DIVERGED), 10);
    }

    @Test
    void aQuorumThatForgesABuiltInCallFailsTheValidator() {
        SimEngine engine = new BftSimEngine();
        RawContract forged = new RawContract(TokenContract.ID, (call, context) -> Bytes.EMPTY);
        open(
                engine,
                new LedgerNodes(engine, machine -> machine == 3 ? new TokenContract() : forged).withAutoRejoin(true));
        awaitFinal(submit(TokenContract.ID, "forged"));
        await(() -> ledger(3).health().isBlockedBy(Health.Cause.DIVERGED), 10);
    }

    @Test
    void theSimulatorReportsADivergenceByDefault() {
        SimEngine engine = new BftSimEngine();
        open(engine, new LedgerNodes(engine));
        awaitFinal(submit("aaab"));
        cluster.run(300 * SECOND);
        assertThat(cluster.checks().violations()).asString().contains("n3 has failed: DIVERGED");
    }
}
