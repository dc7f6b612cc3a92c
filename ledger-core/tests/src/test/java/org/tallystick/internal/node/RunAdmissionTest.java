package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.transport.GossipItem;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;

/** Runs from the application and from a peer, at a node whose engine orders nothing unless a test says otherwise. */
@Timeout(60)
class RunAdmissionTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(20).publicKey());

    private final MockSigner alice = MockSigner.numbered(1);
    private final AccountId aliceId = AccountCodec.idOf(alice.publicKey());
    private final Instant validUntil = Instant.now().plusSeconds(60);
    private final List<List<Hash>> messages = new CopyOnWriteArrayList<>();
    private final List<String> penalties = new CopyOnWriteArrayList<>();
    private final SoloLedger ledger = new SoloLedger().absentValidator();
    private Optional<Fee> fee = Optional.empty();
    private NetworkListener listener;
    private LedgerParts parts;
    private Hash chainId;

    /** A transport that knows nothing of batches. */
    private class PlainNetwork extends SilentNetwork {
        @Override
        public void push(List<NodeId> to, Topic topic, Hash id, byte[] payload) {
            messages.add(List.of(id));
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalties.add(reason);
        }
    }

    private final class BatchingNetwork extends PlainNetwork {
        @Override
        public void pushBatch(List<NodeId> to, Topic topic, List<GossipItem> items) {
            messages.add(items.stream().map(GossipItem::id).toList());
        }
    }

    private static final class IdleEngine implements ConsensusEngine, ConsensusProtocol {
        @Override
        public String name() {
            return "sequencer";
        }

        @Override
        public FinalityVerifier finalityVerifier(Parameters parameters) {
            return new SequencerEngine().finalityVerifier(parameters);
        }

        @Override
        public ConsensusProtocol create(EngineContext context) {
            return this;
        }

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {}

        @Override
        public EngineStatus status() {
            return new EngineStatus(0, 0, EngineStatus.Role.OBSERVER, false, List.of(), "");
        }
    }

    @AfterEach
    void close() {
        parts.close();
    }

    @Test
    void eachTransactionOfARunGetsItsOwnReceiptInOrder() {
        open(MempoolLimits.DEFAULT, new SequencerEngine(), new BatchingNetwork());
        List<EncodedTransaction> run = run(0, 64);

        assertThat(submit(run).stream()
                        .map(outcome -> outcome.join().receiptOrThrow().transactionId()))
                .containsExactlyElementsOf(ids(run));
    }

    @Test
    void aRunLeavesAsOneMessage() {
        open(MempoolLimits.DEFAULT);
        List<EncodedTransaction> run = run(0, 64);

        submit(run);

        await().until(() -> !messages.isEmpty());
        assertThat(messages).containsExactly(ids(run));
        assertThat(node().mempool().ready()).isEqualTo(64);
    }

    @Test
    void aTransportWithoutBatchesGetsEachTransactionInOrder() {
        open(MempoolLimits.DEFAULT, new IdleEngine(), new PlainNetwork());
        List<EncodedTransaction> run = run(0, 5);

        submit(run);

        await().until(() -> messages.size() == 5);
        assertThat(messages.stream().flatMap(List::stream)).containsExactlyElementsOf(ids(run));
    }

    @Test
    void aRunHasAtMost64Transactions() {
        open(MempoolLimits.DEFAULT);
        assertThatThrownBy(() -> submit(run(0, 65))).hasMessage("a run of 65 transactions, at most 64");
    }

    @Test
    void afterAPermanentRejectionTheRestIsParkedUntilTheGapIsFilled() {
        open(MempoolLimits.DEFAULT);
        List<EncodedTransaction> run = run(0, 5);
        run.set(2, forge(run.get(2)));

        List<CompletableFuture<SubmitResult>> outcomes = submit(run);

        assertThat(reasonOf(outcomes.get(2))).isEqualTo(Reason.BAD_SIGNATURE);
        await().until(() -> node().mempool().size() == 4);
        assertThat(node().mempool().ready()).isEqualTo(2);
        submit(run(2, 3));
        await().until(() -> node().mempool().ready() == 5);
        assertThat(outcomes).filteredOn(CompletableFuture::isDone).hasSize(1);
    }

    @Test
    void afterATransientRejectionTheRestIsRejectedToo() {
        open(MempoolLimits.DEFAULT);
        submit(List.of(transaction(2, "OTHER")));
        await().until(() -> node().mempool().size() == 1);

        List<CompletableFuture<SubmitResult>> outcomes = submit(run(0, 5));

        assertThat(outcomes.subList(2, 5).stream().map(RunAdmissionTest::reasonOf))
                .containsExactly(Reason.SEQUENCE_TAKEN, Reason.BUSY, Reason.BUSY);
        assertThat(outcomes.subList(0, 2)).noneMatch(CompletableFuture::isDone);
        assertThat(node().mempool().size()).isEqualTo(3);
    }

    @Test
    void aPendingTransactionBehindATransientRejectionStillAwaitsItsOutcome() {
        open(MempoolLimits.DEFAULT);
        submit(List.of(transaction(0, "OTHER"), transaction(1, "EUR")));
        await().until(() -> node().mempool().size() == 2);

        List<CompletableFuture<SubmitResult>> outcomes = submit(run(0, 3));

        assertThat(reasonOf(outcomes.get(2))).isEqualTo(Reason.BUSY);
        assertThat(outcomes.get(1)).isNotDone();
    }

    @Test
    void aRunDoesNotExceedTheLimitOfItsSender() {
        open(new MempoolLimits(1_000, 1 << 20, 3, 1_000));

        List<CompletableFuture<SubmitResult>> outcomes = submit(run(0, 5));

        assertThat(outcomes.subList(3, 5).stream().map(RunAdmissionTest::reasonOf))
                .containsExactly(Reason.SENDER_LIMIT, Reason.BUSY);
        assertThat(node().mempool().size()).isEqualTo(3);
    }

    @Test
    void backpressureAdmitsOrShedsAWholeRun() {
        open(new MempoolLimits(20_000, 64 << 20, 2_000, 2_000));
        for (int from = 0; from < 1_020; from += 60) {
            assertThat(submit(run(from, from + 60))).noneMatch(CompletableFuture::isDone);
            int expected = from + 60;
            await().until(() -> node().mempool().ready() == expected && messages.size() == expected / 60);
        }
        await().until(() -> node().admission().limitMemory(Long.MAX_VALUE) == 0); // all slots are released

        assertThat(submit(run(1_020, 1_080))).noneMatch(CompletableFuture::isDone);
        assertThat(submit(run(1_080, 1_140)).stream().map(RunAdmissionTest::reasonOf))
                .containsOnly(Reason.BUSY);
    }

    @Test
    void signaturesThatAreKnownToBeValidAreNotVerified() {
        open(MempoolLimits.DEFAULT);
        List<EncodedTransaction> run =
                run(0, 2).stream().map(RunAdmissionTest::forge).toList();

        node().admission().submitRun(run, /* areSignaturesValid= */ true);

        await().until(() -> !messages.isEmpty());
        assertThat(messages).containsExactly(ids(run));
    }

    @Test
    void aPeersMessageMayBeLongerThanARun() {
        open(MempoolLimits.DEFAULT);

        listener.onGossipBatch(PEER, Topic.TRANSACTIONS, items(run(0, 200)));

        await().until(() -> node().mempool().ready() == 200);
        assertThat(penalties).isEmpty();
    }

    @Test
    void eachInvalidTransactionOfAPeersRunIsPenalizedAndTheOthersAreAdmitted() {
        open(MempoolLimits.DEFAULT);
        List<EncodedTransaction> run = run(0, 6);
        run.set(1, forge(run.get(1)));
        List<GossipItem> items = items(run);
        items.set(2, new GossipItem(run.get(2).id(), Bytes.utf8("not a transaction")));
        items.set(3, new GossipItem(Hash.ZERO, run.get(3).bytes()));

        listener.onGossipBatch(PEER, Topic.TRANSACTIONS, items);

        await().until(() -> node().mempool().size() == 3);
        assertThat(node().mempool().ready()).isEqualTo(1);
        assertThat(penalties)
                .satisfiesExactly(
                        reason -> assertThat(reason).startsWith("malformed transaction"),
                        reason -> assertThat(reason).isEqualTo("a transaction with a wrong id"),
                        reason -> assertThat(reason).isEqualTo("a transaction with a bad signature"));
    }

    /** Ten penalties are a ban, after which an open network must shake hands with the forger's next key. */
    @Test
    void aMessageFullOfForgeriesCostsOnePenaltyWhereAnybodyMayConnect() {
        ledger.economy(Economy.of("FEE", Map.of(aliceId, Amount.of(1L << 50))));
        fee = Optional.of(Fee.upTo(Amount.of(1L << 30)));
        open(MempoolLimits.DEFAULT);
        List<EncodedTransaction> run = run(0, 20);
        run.subList(1, 20).replaceAll(RunAdmissionTest::forge);
        Collections.rotate(run, -1);

        listener.onGossipBatch(PEER, Topic.TRANSACTIONS, items(run));

        await().until(() -> node().mempool().size() == 1);
        assertThat(penalties).containsExactly("a transaction with a bad signature");
    }

    private void open(MempoolLimits limits) {
        open(limits, new IdleEngine(), new BatchingNetwork());
    }

    private void open(MempoolLimits limits, ConsensusEngine engine, PlainNetwork network) {
        NodeConfig solo = ledger.config();
        NodeConfig config = new NodeConfig(
                solo.genesis(),
                solo.nodeKey(),
                solo.validatorKeys(),
                solo.storage(),
                (context, opened) -> {
                    listener = opened;
                    return network;
                },
                engine,
                solo.contracts(),
                solo.verifier(),
                limits,
                solo.syncLimits(),
                solo.runtime(),
                solo.code());
        chainId = GenesisCodec.chainId(config.genesis());
        LedgerContext.Options options =
                new LedgerContext.Options(Retention.ARCHIVE, List.of(), false, false, false, false, false);
        parts = SystemRuntime.newLogScope(Map.of()).call(() -> new LedgerParts(config, options));
        parts.start(List.of());
    }

    private NodeParts node() {
        return parts.supervisor.node();
    }

    private List<CompletableFuture<SubmitResult>> submit(List<EncodedTransaction> run) {
        return node().admission().submitRun(run, /* areSignaturesValid= */ false);
    }

    private List<EncodedTransaction> run(long from, long to) {
        return new ArrayList<>(LongStream.range(from, to)
                .mapToObj(sequence -> transaction(sequence, "EUR"))
                .toList());
    }

    private EncodedTransaction transaction(long sequence, String asset) {
        Transaction.Builder body = Transaction.builder(chainId, aliceId)
                .laneAndSequence(0, sequence)
                .validUntil(validUntil)
                .call(TokenContract.ID, TokenCalls.issue(asset, aliceId, 1))
                .resourceLimit(100_000);
        fee.ifPresent(body::fee);
        return EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(alice)));
    }

    private static EncodedTransaction forge(EncodedTransaction genuine) {
        TransactionSignature signature = genuine.transaction().signatures().get(0);
        byte[] spoilt = signature.signature().toArray();
        spoilt[0] ^= 1;
        return EncodedTransaction.of(new SignedTransaction(
                genuine.transaction().body(), List.of(new TransactionSignature(signature.key(), Bytes.wrap(spoilt)))));
    }

    private static List<Hash> ids(List<EncodedTransaction> run) {
        return run.stream().map(EncodedTransaction::id).toList();
    }

    private static List<GossipItem> items(List<EncodedTransaction> run) {
        return new ArrayList<>(run.stream()
                .map(transaction -> new GossipItem(transaction.id(), transaction.bytes()))
                .toList());
    }

    private static Reason reasonOf(CompletableFuture<SubmitResult> outcome) {
        return outcome.join().refusal().orElseThrow().reason();
    }
}
