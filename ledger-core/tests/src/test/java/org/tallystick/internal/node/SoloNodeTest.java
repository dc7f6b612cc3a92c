package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.Subscription;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

@Timeout(30)
class SoloNodeTest {
    private static final ContractId TOKEN = new ContractId("token");
    private static final ContractId ODD = new ContractId("odd");

    private final MockSigner alice = MockSigner.numbered(1);
    private final AccountId aliceId = AccountCodec.idOf(alice.publicKey());
    private final AccountId bobId = AccountCodec.idOf(MockSigner.numbered(2).publicKey());
    private final Hash asset = TokenContract.assetId(aliceId, "EUR");
    private final List<Ledger> opened = new ArrayList<>();

    /** A contract that misbehaves in the way each call specifies. */
    private static final class OddContract implements Contract<String> {
        @Override
        public ContractId id() {
            return ODD;
        }

        @Override
        public int version() {
            return 1;
        }

        @Override
        public String decode(Bytes call) throws ContractRevert {
            if (call.size() == 0) {
                throw new ContractRevert("empty", "a call says what to do");
            }
            return call.toUtf8();
        }

        @Override
        public Bytes execute(String call, CallContext context) throws ContractRevert {
            context.put(Bytes.utf8("touched"), Bytes.utf8(call));
            switch (call) {
                case "reject" -> throw new ContractRevert("no", "not today");
                case "throw" -> throw new IllegalStateException("a bug");
                case "hog" -> {
                    for (int i = 0; ; i++) {
                        try {
                            context.put(Bytes.utf8("k" + i), Bytes.wrap(new byte[1000]));
                        } catch (RuntimeException e) {
                            return Bytes.EMPTY; // pretends that nothing happened
                        }
                    }
                }
                default -> {
                    context.emit("did", Bytes.utf8(call));
                    return Bytes.utf8("ok");
                }
            }
        }
    }

    private Ledger open(SoloLedger solo) {
        Ledger ledger = solo.open();
        opened.add(ledger);
        return ledger;
    }

    @AfterEach
    void closeAll() {
        opened.forEach(Ledger::close);
    }

    private SignedTransaction sign(Ledger ledger, long sequence, ContractId contract, Bytes call) {
        return sign(body(ledger, sequence, contract, call, System.currentTimeMillis() + 60_000));
    }

    private SignedTransaction sign(Transaction body) {
        return TransactionCodec.sign(body, List.of(alice));
    }

    private Transaction body(Ledger ledger, long sequence, ContractId contract, Bytes call, long validUntil) {
        return Transaction.builder(ledger.chainId(), aliceId)
                .laneAndSequence(0, sequence)
                .validUntil(Instant.ofEpochMilli(validUntil))
                .call(contract, call)
                .resourceLimit(100_000)
                .build();
    }

    private static Receipt receipt(CompletableFuture<SubmitResult> future) throws Exception {
        return future.get(10, TimeUnit.SECONDS).receiptOrThrow();
    }

    private static Reason reason(CompletableFuture<SubmitResult> future) throws Exception {
        return future.get(10, TimeUnit.SECONDS).refusal().orElseThrow().reason();
    }

    @Test
    void aNodeWithoutPeersSaysWhatCameOfEachAddress() {
        Ledger ledger = new SoloLedger()
                .absentValidator()
                .transport((context, listener) -> new SilentNetwork() {
                    @Override
                    public List<String> attempts() {
                        return List.of("192.0.2.7:30303: no answer", "node.example:30303: unknown host");
                    }
                })
                .open();
        opened.add(ledger);
        await().until(() -> ledger.health().isBlockedBy(Health.Cause.NO_PEERS)
                && ledger.health().describe().contains("192.0.2.7:30303: no answer; node.example:30303: unknown host"));
    }

    @Test
    void transferBecomesFinalAndShowsInTheState() throws Exception {
        Ledger ledger = open(new SoloLedger());
        Receipt issued =
                receipt(ledger.submitForOutcome(sign(ledger, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 100))));
        SignedTransaction transfer = sign(ledger, 1, TOKEN, TokenCalls.transfer(asset, bobId, 30));
        Receipt moved = receipt(ledger.submitForOutcome(transfer));

        assertThat(issued.succeeded()).isTrue();
        assertThat(moved.succeeded()).isTrue();
        assertThat(moved.height()).isGreaterThan(issued.height());
        assertThat(ledger.query(new TokenContract.BalanceOf(asset, bobId)).get())
                .isEqualTo(Amount.of(30));
        FinalBlock block = ledger.chain().block(moved.height()).get().orElseThrow();
        assertThat(block.receipts()).contains(moved);
        assertThat(ledger.chain().block(block.hash()).get()).contains(block);
        assertThat(ledger.chain().transaction(moved.transactionId()).get()).contains(transfer);
        assertThat(ledger.chain().status(moved.transactionId()).get()).isEqualTo(new TransactionStatus.Final(moved));
        assertThat(ledger.state().nextSequence(aliceId, 0).get()).isEqualTo(2);
    }

    @Test
    void resubmittedTransactionGetsTheSameReceipt() throws Exception {
        Ledger ledger = open(new SoloLedger());
        SignedTransaction transaction = sign(ledger, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 100));
        Receipt first = receipt(ledger.submitForOutcome(transaction));
        assertThat(receipt(ledger.submitForOutcome(transaction))).isEqualTo(first);
    }

    @Test
    void badTransactionsAreRejectedWithTheirReason() throws Exception {
        Ledger ledger = open(new SoloLedger().contract(new OddContract()));
        long now = System.currentTimeMillis();
        Bytes issue = TokenCalls.issue("EUR", aliceId, 1);
        Transaction good = body(ledger, 0, TOKEN, issue, now + 60_000);
        Transaction other = Transaction.builder(Hash.ZERO, aliceId)
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(now + 60_000))
                .call(TOKEN, issue)
                .resourceLimit(100_000)
                .build();
        TransactionSignature signature = new TransactionSignature(alice.publicKey(), Bytes.wrap(new byte[64]));

        assertThat(reason(ledger.submitForOutcome(new SignedTransaction(good, List.of(signature)))))
                .isEqualTo(Reason.BAD_SIGNATURE);
        assertThat(reason(ledger.submitForOutcome(sign(other)))).isEqualTo(Reason.WRONG_CHAIN);
        assertThat(reason(ledger.submitForOutcome(TransactionCodec.sign(good, List.of(MockSigner.numbered(9))))))
                .isEqualTo(Reason.WRONG_SIGNERS);
        SignedTransaction expired = sign(body(ledger, 0, TOKEN, issue, now - 1));
        assertThat(ledger.submitForOutcome(expired).join())
                .as("without a later block, it may have run in one that the node lacks")
                .isInstanceOfSatisfying(
                        SubmitResult.Indeterminate.class,
                        unknown -> assertThat(unknown.refusal().map(Rejection::reason))
                                .contains(Reason.EXPIRED));
        assertThat(reason(ledger.submitForOutcome(sign(body(ledger, 0, TOKEN, issue, now + 864_000_000L)))))
                .isEqualTo(Reason.VALID_TOO_LONG);
        assertThat(reason(ledger.submitForOutcome(sign(ledger, 0, new ContractId("none"), issue))))
                .isEqualTo(Reason.UNKNOWN_CONTRACT);
        assertThat(reason(ledger.submitForOutcome(sign(ledger, 0, TOKEN, Bytes.utf8("?")))))
                .isEqualTo(Reason.BAD_CALL);
        assertThat(reason(ledger.submitForOutcome(sign(ledger, 5_000, TOKEN, issue))))
                .isEqualTo(Reason.SEQUENCE_TOO_HIGH);
        assertThat(reason(ledger.submitForOutcome(sign(ledger, 0, ODD, Bytes.wrap(new byte[200_000])))))
                .isEqualTo(Reason.TOO_LARGE);
        assertThat(ledger.head().height()).isZero();
        receipt(ledger.submitForOutcome(sign(good)));
        assertThat(reason(ledger.submitForOutcome(sign(body(ledger, 0, TOKEN, issue, now + 61_000)))))
                .isEqualTo(Reason.SEQUENCE_USED);
    }

    @Test
    void fullPoolRejectsAndLosesNothingItAccepted() throws Exception {
        Ledger ledger = open(new SoloLedger().limits(new MempoolLimits(4, 1 << 20, 10, 100)));
        Bytes issue = TokenCalls.issue("EUR", aliceId, 1);
        CompletableFuture<SubmitResult> third =
                ledger.submitForOutcome(sign(ledger, 2, TOKEN, issue)); // waits for 0 and 1
        CompletableFuture<SubmitResult> second = ledger.submitForOutcome(sign(ledger, 1, TOKEN, issue));
        await().until(() -> ledger.chain()
                        .status(TransactionCodec.id(
                                sign(ledger, 9, TOKEN, issue).body()))
                        .get()
                instanceof TransactionStatus.Unknown);
        await().until(() -> reason(ledger.submitForOutcome(sign(ledger, 3, TOKEN, issue))) == Reason.POOL_FULL);
        assertThat(third).isNotDone();
        assertThat(second).isNotDone();
    }

    @Test
    void contractOutcomesSpendTheSequenceAndChangeNothingUnlessTheySucceed() throws Exception {
        Ledger ledger = open(new SoloLedger().contract(new OddContract()));
        Receipt rejected = receipt(ledger.submitForOutcome(sign(ledger, 0, ODD, Bytes.utf8("reject"))));
        Receipt thrown = receipt(ledger.submitForOutcome(sign(ledger, 1, ODD, Bytes.utf8("throw"))));
        Receipt hogged = receipt(ledger.submitForOutcome(sign(ledger, 2, ODD, Bytes.utf8("hog"))));
        Hash stateBefore = ledger.head().stateRoot();
        Receipt done = receipt(ledger.submitForOutcome(sign(ledger, 3, ODD, Bytes.utf8("work"))));

        Bytes message = Bytes.fromHex("ff" + Bytes.utf8("not today").toHex());
        assertThat(rejected.outcome()).isEqualTo(new Outcome.Reverted(ODD, "no", message));
        assertThat(thrown.outcome()).isEqualTo(new Outcome.Failed(Outcome.Cause.EXCEPTION));
        assertThat(hogged.outcome()).isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
        assertThat(hogged.resourcesUsed()).isEqualTo(100_000);
        assertThat(done.events()).hasSize(1);
        assertThat(ledger.head().stateRoot()).isNotEqualTo(stateBefore);
    }

    @Test
    void subscriptionGivesEveryBlockOnceInOrderAndAThrowingListenerEndsAlone() throws Exception {
        Ledger ledger = open(new SoloLedger());
        List<Long> heard = new CopyOnWriteArrayList<>();
        Subscription good = ledger.chain().subscribe(0, block -> heard.add(block.height()));
        Subscription bad = ledger.chain().subscribe(0, block -> {
            throw new IllegalStateException("listener");
        });
        for (int i = 0; i < 5; i++) {
            receipt(ledger.submitForOutcome(sign(ledger, i, TOKEN, TokenCalls.issue("EUR", aliceId, 1))));
        }
        await().until(() -> heard.size() == ledger.head().height() + 1);
        good.close();
        for (int i = 0; i < heard.size(); i++) {
            assertThat(heard.get(i)).isEqualTo(i);
        }
        assertThat(bad.ended())
                .failsWithin(java.time.Duration.ofSeconds(5))
                .withThrowableThat()
                .withMessageContaining("listener");
        assertThat(ledger.ready()).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void reopenedNodeContinuesWhereItStopped() throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        Ledger first = open(new SoloLedger().storage(storage));
        Receipt receipt = receipt(first.submitForOutcome(sign(first, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 5))));
        var head = first.head();
        first.close();
        first.close();
        Ledger second = open(new SoloLedger().storage(storage));
        assertThat(second.head()).isEqualTo(head);
        assertThat(second.chain().status(receipt.transactionId()).get())
                .isEqualTo(new TransactionStatus.Final(receipt));
        assertThat(receipt(second.submitForOutcome(sign(second, 1, TOKEN, TokenCalls.transfer(asset, bobId, 5))))
                        .succeeded())
                .isTrue();
    }

    @Test
    void closedNodeSaysSo() {
        Ledger ledger = open(new SoloLedger());
        SignedTransaction transaction = sign(ledger, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 5));
        ledger.close();
        assertThat(ledger.health().state()).isEqualTo(Health.State.CLOSED);
        assertThat(ledger.submitForOutcome(transaction))
                .failsWithin(java.time.Duration.ofSeconds(1))
                .withThrowableThat()
                .withCauseInstanceOf(LedgerClosedException.class);
        assertThat(ledger.chain().block(0)).isCompletedExceptionally();
    }

    @Test
    void closeFromAListenerDoesNotDeadlock() throws Exception {
        Ledger ledger = open(new SoloLedger());
        ledger.chain().subscribe(1, block -> ledger.close());
        SubmitResult result = ledger.submitForOutcome(sign(ledger, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 5)))
                .get(10, TimeUnit.SECONDS);
        assertThat(result).isInstanceOfAny(SubmitResult.Final.class, SubmitResult.Indeterminate.class);
        await().until(() -> ledger.health().state() == Health.State.CLOSED);
    }

    @Test
    void missingContractIsNamed() {
        SoloLedger solo = new SoloLedger().contract(new OddContract());
        NodeConfig full = solo.config();
        NodeConfig lacking = new NodeConfig(
                full.genesis(),
                full.nodeKey(),
                full.validatorKeys(),
                full.storage(),
                full.transport(),
                full.engine(),
                List.of(new TokenContract()),
                full.verifier(),
                full.limits(),
                full.syncLimits(),
                full.runtime(),
                full.code());
        assertThatThrownBy(() -> SoloLedger.open(lacking, Retention.ARCHIVE))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("version 1 of odd, which is not built in, without its code");
    }

    @Test
    void errorOnTheWayLeavesNothingOpen() {
        SoloLedger solo = new SoloLedger();
        NodeConfig full = solo.config();
        NodeConfig failing = new NodeConfig(
                full.genesis(),
                full.nodeKey(),
                full.validatorKeys(),
                full.storage(),
                (context, listener) -> {
                    throw new NoClassDefFoundError("made for the test");
                },
                full.engine(),
                full.contracts(),
                full.verifier(),
                full.limits(),
                full.syncLimits(),
                full.runtime(),
                full.code());
        assertThatThrownBy(() -> SoloLedger.open(failing, Retention.ARCHIVE)).isInstanceOf(NoClassDefFoundError.class);
        assertThat(open(solo).ready()).as("the store is free").succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void aCopyOfAFinalTransactionWithOtherSignaturesIsNeverRejected() throws Exception {
        Ledger ledger = open(new SoloLedger());
        SignedTransaction good = sign(ledger, 0, TOKEN, TokenCalls.issue("EUR", aliceId, 1));
        receipt(ledger.submitForOutcome(good));
        TransactionSignature invalid = new TransactionSignature(alice.publicKey(), Bytes.wrap(new byte[64]));

        assertThat(List.of(
                        new SignedTransaction(good.body(), List.of(invalid)),
                        TransactionCodec.sign(good.body(), List.of(MockSigner.numbered(9)))))
                .map(copy -> ledger.submitForOutcome(copy).join())
                .allMatch(
                        result -> result instanceof SubmitResult.Indeterminate || result instanceof SubmitResult.Final);
    }

    @Test
    void badCopyOfATransactionDoesNotEndTheWaitForTheGoodOne() throws Exception {
        Ledger ledger = open(new SoloLedger());
        Bytes issue = TokenCalls.issue("EUR", aliceId, 1);
        SignedTransaction good = sign(ledger, 1, TOKEN, issue); // waits for 0
        CompletableFuture<SubmitResult> first = ledger.submitForOutcome(good);
        TransactionSignature signature = new TransactionSignature(alice.publicKey(), Bytes.wrap(new byte[64]));
        assertThat(reason(ledger.submitForOutcome(new SignedTransaction(good.body(), List.of(signature)))))
                .isEqualTo(Reason.BAD_SIGNATURE);
        receipt(ledger.submitForOutcome(sign(ledger, 0, TOKEN, issue)));
        assertThat(receipt(first).succeeded()).isTrue();
    }

    @Test
    void callThatIsToBeTriedAgainEndsWhenTheNodeCloses() {
        Ledger ledger = open(new SoloLedger().limits(new MempoolLimits(0, 1 << 20, 10, 100)));
        CompletableFuture<SubmitResult> call =
                ledger.account(alice).callForOutcome(TOKEN, TokenCalls.issue("EUR", aliceId, 1));
        await().during(java.time.Duration.ofMillis(200)).until(() -> !call.isDone());
        ledger.close();
        assertThat(call)
                .succeedsWithin(java.time.Duration.ofSeconds(5))
                .as("what is certain: it was not accepted")
                .isInstanceOf(SubmitResult.Rejected.class);
    }

    @Test
    @Tag("slow")
    void subscriptionsOneAfterAnotherTakeNoMoreThreads() {
        Ledger ledger = open(new SoloLedger());
        for (int i = 0; i < 20; i++) {
            List<Long> heard = new CopyOnWriteArrayList<>();
            Subscription subscription = ledger.chain().subscribe(0, block -> heard.add(block.height()));
            await().until(() -> heard.size() == 1);
            subscription.close();
        }
        String prefix = NodeFactory.threadPrefix(ledger.nodeId()) + "/subscriptions-";
        assertThat(Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith(prefix)))
                .hasSizeLessThan(3);
    }

    @Test
    void accountClientRunsManyCallsAtOnceWithoutGaps() throws Exception {
        Ledger ledger = open(new SoloLedger());
        var client = ledger.account(alice);
        receipt(client.callForOutcome(TOKEN, TokenCalls.issue("EUR", aliceId, 1_000)));
        List<CompletableFuture<SubmitResult>> calls = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            calls.add(client.callForOutcome(TOKEN, TokenCalls.transfer(asset, bobId, 1)));
        }
        for (CompletableFuture<SubmitResult> call : calls) {
            assertThat(receipt(call).succeeded()).isTrue();
        }
        assertThat(ledger.query(new TokenContract.BalanceOf(asset, bobId)).get())
                .isEqualTo(Amount.of(100));
    }
}
