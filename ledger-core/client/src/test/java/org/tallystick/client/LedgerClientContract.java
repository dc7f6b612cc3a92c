package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.CallResult;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.Retention;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.Subscription;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.MorePets;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.testkit.store.InMemoryAttachments;

/** What every {@link LedgerClient} does, embedded or remote. The tests share a ledger, and each has order numbers of its own. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class LedgerClientContract {
    /** For tests that expect no block but their own. Once the node holds an attachment, it writes blocks in the background. */
    private static final int WHILE_IDLE = 0;

    private Ledger node;
    private LedgerClient client;
    private AccountClient account;

    /** Returns the client under test for a running node. */
    abstract LedgerClient clientOf(Ledger opened, HttpGateway gateway);

    /** Checks the failure of a query that exceeds the node's resource limit. */
    abstract void assertOutOfResources(Throwable failure);

    @BeforeAll
    void openLedger(@TempDir Path directory) {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);
        InMemoryAttachments attachments = new InMemoryAttachments();
        node = Town.node(
                        directory,
                        genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1),
                        new Pets(),
                        new Strict())
                .attachments(attachments, attachments)
                .service(gateway)
                .open();
        node.ready().join();
        client = clientOf(node, gateway);
        account = client.account(MUNICIPALITY);
    }

    @AfterAll
    void closeLedger() {
        client.close();
        node.close();
    }

    private static Grants.Give grant(long order) {
        return Town.grant(order, 1, "order " + order);
    }

    private ChainCursor now() {
        BlockRef head = client.latestBlock().join();
        return ChainCursor.after(head.height(), head.hash());
    }

    private SignedTransaction sign(AccountClient signer, Call<?> call) {
        ContractCodec codec = client.codecs().codec(call.getClass());
        return signer.signTransaction(codec.id(), codec.encode(call)).join();
    }

    @Test
    void transactionsThatAreSignedAndNotSubmittedLeaveLanesForCalls() {
        AccountClient signer = client.account(Town.key(77));
        TokenContract.Issue issue = new TokenContract.Issue("EUR", signer.id(), Amount.of(1));
        ContractCodec codec = client.codecs().codec(issue.getClass());
        Supplier<CompletableFuture<SignedTransaction>> sign =
                () -> signer.signTransaction(codec.id(), codec.encode(issue));

        List<CompletableFuture<SignedTransaction>> signed =
                Stream.generate(sign).limit(1_024).toList();

        assertThat(signed.get(1_023))
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(SubmitException.class)
                .withMessageContainingAll("SENDER_LIMIT", "signed and not submitted", "submit one");
        assertThat(signer.call(issue)).succeedsWithin(Duration.ofSeconds(30));
        client.submitForOutcome(signed.get(100).join()).join().resultOrThrow();
        assertThat(sign.get()).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void equalCallsOfTwoClientsWithOneKeyEachRun() {
        AccountClient direct = node.account(Town.key(78));
        List<AccountClient> clients = List.of(direct, client.account(Town.key(78)));
        TokenContract.Issue issue = new TokenContract.Issue("EUR", direct.id(), Amount.of(1));

        List<CompletableFuture<Hash>> calls = LongStream.range(0, 40)
                .mapToObj(number -> clients.get((int) number % 2)
                        .call(issue)
                        .thenApply(result -> result.receipt().transactionId()))
                .toList();

        assertThat(calls.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
    }

    @Test
    @Order(WHILE_IDLE)
    void aReadBarrierCoversTheWritesOfOtherClientsAndWritesNoBlock() {
        node.account(MUNICIPALITY).call(grant(8851)).join();
        BlockRef written = node.head();

        List<CompletableFuture<BlockRef>> barriers =
                Stream.generate(client::readBarrier).limit(20).toList();

        assertThat(barriers).allSatisfy(barrier -> assertThat(barrier.join()).isEqualTo(written));
        assertThat(node.head()).isEqualTo(written);
    }

    @Test
    @Order(WHILE_IDLE)
    void aPositionTokenIncludesOwnWritesAndPassesBetweenClients() {
        String before = client.positionToken().join();
        account.call(grant(8852)).join();
        String after = client.positionToken().join();

        assertThat(after).isNotEqualTo(before).isEqualTo(node.positionToken().join());
        assertThat(after).matches("[A-Za-z0-9_-]{1,150}");
        assertThat(node.awaitPosition(after)).succeedsWithin(Duration.ofMinutes(1));
        assertThat(client.awaitPosition(before)).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aPositionTokenIsBoundToItsLedgerAndItsBlock() {
        BlockRef head = node.head();
        String foreign = new PositionToken(Hash.ZERO, head.height(), head.hash()).toString();
        String forked = new PositionToken(node.chainId(), head.height(), Hash.ZERO).toString();

        assertThatThrownBy(() -> client.awaitPosition("12")).hasMessageContaining("not a position token");
        assertThatThrownBy(() -> client.awaitPosition(foreign))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("belongs to the ledger");
        assertThatThrownBy(() -> client.awaitPosition(forked).join())
                .hasCauseInstanceOf(HistoryMismatchException.class);
    }

    @Test
    @Order(WHILE_IDLE)
    void aPositionTokenWaitsForItsHeightWithoutDelayingReads() {
        String future = new PositionToken(node.chainId(), node.head().height() + 1, Hash.ZERO).toString();

        CompletableFuture<Void> waiting = client.awaitPosition(future);

        assertThat(client.latestBlock().join()).isEqualTo(node.head());
        assertThat(waiting).isNotDone();
        account.call(grant(8853)).join();
        assertThatThrownBy(waiting::join).hasCauseInstanceOf(HistoryMismatchException.class);
    }

    @Test
    void aCallWithAnIdempotencyKeyRunsOnceHoweverOftenItIsSent() {
        AccountClient once = account.withIdempotencyKey("grant-8801");

        List<CallResult<Long>> results = Stream.generate(() -> once.call(grant(8801))).limit(4).toList().stream()
                .map(CompletableFuture::join)
                .toList();

        assertThat(results).extracting(CallResult::value).containsOnly(8801L);
        assertThat(results).extracting(CallResult::isRepeat).containsExactlyInAnyOrder(false, true, true, true);
        assertThat(results).flatExtracting(CallResult::events).hasSize(1);
        assertThatThrownBy(once.call(grant(8802))::join).hasMessageContaining("give each write its own key");
        assertThatThrownBy(() -> once.callInOrder(List.of(grant(8803), grant(8804))))
                .hasMessageContaining("names one call");
        assertThatThrownBy(() -> account.withIdempotencyKey("é")).hasMessageContaining("1 to 128 printable ASCII");
    }

    @Test
    void writesWithIdempotencyKeysAreBatchedAndRepeatedInAnyGrouping() {
        AppendOnlyLog log = client.log("outbox").as(account);
        KeyValueStore store = client.keyValueStore("outbox").as(account);
        for (int count : List.of(20, 1, 40)) {
            List<CompletableFuture<Long>> appends = new ArrayList<>();
            List<CompletableFuture<Long>> puts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                appends.add(log.withIdempotencyKey("append-" + i).append("entry " + i));
                puts.add(store.withIdempotencyKey("put-" + i).put("key", "value " + i));
            }
            CompletableFuture<Long> reused = log.withIdempotencyKey("append-0").append("another entry");
            assertThatThrownBy(reused::join).hasMessageContaining("give each write its own key");
            for (int i = 0; i < count; i++) {
                assertThat(appends.get(i).join()).isEqualTo(i);
                assertThat(puts.get(i).join()).isEqualTo(i + 1);
            }
        }

        assertThat(log.withIdempotencyKey("append-0")
                        .as(account)
                        .append("entry 0")
                        .join())
                .isZero();
        assertThat(store.withIdempotencyKey("put-0")
                        .as(account)
                        .put("key", "value 0")
                        .join())
                .isOne();
        assertThat(log.size().join()).isEqualTo(40);
        assertThat(store.get("key").join().orElseThrow().version()).isEqualTo(40);
    }

    @Test
    void aCallReturnsItsResultAndEventsAndTheNextQuerySeesIt() {
        Grants.Give give = Town.grant(1, 250, Town.NASTY);
        CallResult<Long> result = account.call(give).join();

        assertThat(result.value()).isEqualTo(1);
        assertThat(result.events()).containsExactly(new Grants.Given(give.to(), give.amount(), Town.NASTY));
        assertThat(client.query(new Grants.Find(1)).join()).contains(give);
        assertThat(client.query(new Grants.Find(-1)).join()).isEmpty();
        assertThat(client.status(result.receipt().transactionId()).join())
                .isEqualTo(new TransactionStatus.Final(result.receipt()));
        assertThat(client.status(Hash.ZERO).join()).isEqualTo(new TransactionStatus.Unknown());
        assertThat(client.latestBlock().join().height())
                .isGreaterThanOrEqualTo(result.receipt().height());
        assertThat(client.chainId()).isEqualTo(GenesisCodec.chainId(client.genesis()));
    }

    @Test
    void theOutcomeOfARevertHasItsTypedReasonAndItsText() {
        CallOutcome<Void> result =
                account.callForOutcome(new Grants.Withdraw(-7)).join();

        assertThatThrownBy(result::resultOrThrow).isInstanceOfSatisfying(RevertedException.class, reverted -> {
            assertThat(reverted.reason()).contains(new Grants.NoGrant(-7));
            assertThat(reverted.text(Locale.forLanguageTag("nl"))).isEqualTo("Er is geen toekenning -7.");
        });
        assertOutOfResources(client.query(new Grants.Endless())
                .handle((count, failure) -> failure.getCause())
                .join());
    }

    @Test
    void everyKindOfWriteFailsItsFutureWithTheReasonAndReceiptOfARevert() {
        Grants.Withdraw absent = new Grants.Withdraw(-8);
        List<Supplier<CompletableFuture<?>>> writes = List.of(
                () -> account.call(absent),
                () -> account.withValidity(Duration.ofMinutes(2)).call(absent),
                () -> account.call(CallBatch.of(grant(8), absent)),
                () -> account.callInOrder(List.of(absent)),
                () -> client.submit(sign(account, absent)));

        for (Supplier<CompletableFuture<?>> write : writes) {
            assertThatThrownBy(write.get()::join).cause().isInstanceOfSatisfying(RevertedException.class, reverted -> {
                Receipt receipt = reverted.receipt().orElseThrow();
                assertThat(reverted.reason()).contains(new Grants.NoGrant(-8));
                assertThat(client.status(receipt.transactionId()).join())
                        .isEqualTo(new TransactionStatus.Final(receipt));
            });
        }
    }

    @Test
    void aRevertWithOnlyAMessageHasTheDefaultCode() {
        assertThatThrownBy(account.call(new Strict.Decline())::join)
                .cause()
                .hasMessage("Not today")
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("REVERTED"));
    }

    @Test
    void aContractThatThrowsFailsTheFutureWithTheReceipt() {
        assertThatThrownBy(account.call(new Strict.Crash())::join)
                .cause()
                .isInstanceOfSatisfying(RevertedException.class, failed -> {
                    assertThat(failed.code()).isEqualTo("EXCEPTION");
                    assertThat(failed.receipt()).isPresent();
                });
    }

    @Test
    void aRejectionFailsTheFutureUnlessTheCallerAsksForTheOutcome() {
        SignedTransaction unknown =
                account.signTransaction(new ContractId("absent"), Bytes.EMPTY).join();

        assertThatThrownBy(client.submit(unknown)::join)
                .cause()
                .isInstanceOfSatisfying(
                        SubmitException.class,
                        failure -> assertThat(failure.result()).isInstanceOf(SubmitResult.Indeterminate.class));
        assertThat(client.submitForOutcome(unknown).join().refusal().map(Rejection::reason))
                .contains(Rejection.Reason.UNKNOWN_CONTRACT);
    }

    Class<? extends SubmitResult> resultOfARefusal() {
        return SubmitResult.Rejected.class;
    }

    @Test
    void aWriteToALogOrStoreOfAnotherOwnerFailsItsFuture() {
        client.log("owned").as(account).append("first").join();
        client.keyValueStore("owned").as(account).put("key", "first").join();
        AccountClient other = client.account(FAMILY);
        AppendOnlyLog log = client.log("owned").as(other);
        KeyValueStore store = client.keyValueStore("owned").as(other);

        for (CompletableFuture<?> write : List.of(
                log.append("second"),
                log.compareAndAppend(1, "second"),
                store.put("key", "second"),
                store.delete("key"))) {
            assertThatThrownBy(write::join).hasCauseInstanceOf(RevertedException.class);
        }
    }

    public static final class Strict extends RecordContract {
        public record Refuse() implements Call<Void> {}

        public record Decline() implements Call<Void> {}

        public record Crash() implements Call<Void> {}

        public record Ask(boolean isBroken) implements Query<Long> {}

        public Strict() {
            super("strict", 1);
            voidCall(Refuse.class, (call, context) -> {
                throw new ContractRevert("NOT_FOUND", "Asset x does not exist");
            });
            voidCall(Decline.class, (call, context) -> {
                throw new ContractRevert("Not today");
            });
            voidCall(Crash.class, (call, context) -> {
                throw new IllegalStateException("a bug");
            });
            query(Ask.class, (query, state) -> {
                if (query.isBroken()) {
                    throw new IllegalStateException("a bug");
                }
                throw new ContractRevert("NOT_FOUND", "Asset x does not exist");
            });
        }
    }

    @Test
    void aRevertHasItsCodeAndMessageAndAQueryThatThrowsIsNoRevert() {
        for (CompletableFuture<?> refused :
                List.of(account.call(new Strict.Refuse()), client.query(new Strict.Ask(false)))) {
            assertThatThrownBy(refused::join)
                    .cause()
                    .hasMessage("Asset x does not exist")
                    .isInstanceOfSatisfying(
                            RevertedException.class,
                            reverted -> assertThat(reverted.code()).isEqualTo("NOT_FOUND"));
        }
        assertThatThrownBy(client.query(new Strict.Ask(true))::join).hasCauseInstanceOf(QueryFailedException.class);
    }

    @Test
    void aRecordOfNoContractIsRefusedAtOnce() {
        record Stray() implements Query<Long> {}

        assertThatThrownBy(() -> client.query(new Stray())).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aBatchOfBuiltInAndOwnCallsIsAtomic() {
        TokenContract.Issue issue = new TokenContract.Issue("EUR", Town.id(FAMILY), Amount.of(5));
        CallOutcome<?> failed = account.callForOutcome(CallBatch.of(grant(10), new Grants.Withdraw(-1)))
                .join();
        account.call(CallBatch.of(issue, grant(11))).join();

        assertThatThrownBy(failed::resultOrThrow)
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.call()).hasValue(1));
        assertThat(client.query(new Grants.Find(10)).join()).isEmpty();
        assertThat(client.query(new Grants.Find(11)).join()).isPresent();
    }

    @Test
    void theOutcomesOfCallsInOrderEndWithTheFirstRevert() {
        Grants.Withdraw absent = new Grants.Withdraw(-9);
        account.call(grant(141)).join();

        assertThat(account.callInOrderForOutcomes(List.of(new Grants.Withdraw(141), absent, absent))
                        .join())
                .extracting(outcome -> outcome.receiptOrThrow().succeeded())
                .containsExactly(true, false);
    }

    @Test
    void callsInOrderAreExecutedInOrder() {
        List<Grants.Give> calls =
                LongStream.range(100, 140).mapToObj(LedgerClientContract::grant).toList();

        assertThat(account.callInOrder(calls).join())
                .hasSize(40)
                .extracting(CallResult::receipt)
                .isSortedAccordingTo(Comparator.comparingLong(Receipt::height).thenComparingInt(Receipt::index));
    }

    @Test
    void aSignedTransactionHasOneOutcomeHoweverOftenItIsSubmitted() {
        SignedTransaction signed = sign(account, grant(20));
        CompletableFuture<SubmitResult> concurrent = client.submitForOutcome(signed);
        SubmitResult result = client.submitForOutcome(signed).join();

        assertThat(result).isInstanceOf(SubmitResult.Final.class).isEqualTo(concurrent.join());
        assertThat(client.submitForOutcome(signed).join()).isEqualTo(result);
    }

    @Test
    void aRejectionHasItsReason() {
        AccountClient impostor = client.account(Town.id(FAMILY), List.of(Town.key(99)));

        SubmitResult result = impostor.callForOutcome(grant(30)).join().submitted();

        assertThat(result).isInstanceOf(resultOfARefusal());
        assertThat(result.refusal().map(Rejection::reason)).contains(Rejection.Reason.WRONG_SIGNERS);
    }

    @Test
    void eventsArriveOnceAndInOrderAndResumeInsideATransaction() throws InterruptedException {
        BlockingQueue<FinalEvent<Grants.Given>> first = new LinkedBlockingQueue<>();
        BlockingQueue<FinalEvent<Grants.Given>> resumed = new LinkedBlockingQueue<>();
        Subscription subscription = client.subscribe(Grants.Given.class, now(), first::add);
        Call<?> other = new TokenContract.Issue("USD", Town.id(FAMILY), Amount.of(5));
        Receipt batch = account.callForOutcome(CallBatch.of(other, grant(40), grant(41)))
                .join()
                .receiptOrThrow();
        FinalEvent<Grants.Given> forty = first.take();
        FinalEvent<Grants.Given> next = first.take();
        subscription.close();
        subscription.ended().join();
        account.call(grant(42)).join();

        Subscription again = client.subscribe(Grants.Given.class, forty.at().next(), resumed::add);
        assertThat(resumed.take()).isEqualTo(next);
        assertThat(resumed.take().event().note()).isEqualTo("order 42");
        again.close();
        assertThat(forty.receipt()).isEqualTo(batch);
        assertThat(forty.at().index()).isEqualTo(batch.events().size() - 2);
        assertThat(next.event().note()).isEqualTo("order 41");
        assertThat(first).isEmpty();
    }

    @Test
    void aSubscriptionEndsOnAnotherHistoryOrWithItsListenersException() {
        long height = account.callForOutcome(grant(50)).join().receiptOrThrow().height();
        Subscription lost = client.subscribe(Grants.Given.class, ChainCursor.after(height, Hash.ZERO), event -> {});
        Subscription failing = client.subscribe(Grants.Given.class, ChainCursor.startAt(height), event -> {
            throw new IllegalStateException("for the test");
        });

        assertThatThrownBy(lost.ended()::join).hasCauseInstanceOf(HistoryMismatchException.class);
        assertThatThrownBy(failing.ended()::join).hasCauseInstanceOf(IllegalStateException.class);
        lost.close();
        failing.close();
    }

    @Test
    void thePositionOfAQuietWatchOutlivesTheBlockOfItsLastEvent(@TempDir Path directory) throws InterruptedException {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);
        try (Ledger own = Town.node(directory, genesis -> genesis.contract(KeyValueContract.ID, 1))
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS))
                .service(gateway)
                .open()) {
            own.ready().join();
            KeyValueStore writer = own.keyValueStore("prices").as(own.account(MUNICIPALITY));
            BlockingQueue<FinalEvent<KeyValueContract.KeyChanged>> changes = new LinkedBlockingQueue<>();
            try (LedgerClient watching = clientOf(own, gateway)) {
                KeyValueStore store = watching.keyValueStore("prices");
                EventSubscription watch = store.subscribe("quiet", ChainCursor.START, changes::add);
                writer.put("quiet", "1").join();
                ChainCursor afterLastEvent = changes.take().at().next();
                for (int round = 0; round < 3; round++) { // so that pruning cannot overtake the watch
                    for (int i = 0; i < 100; i++) {
                        writer.put("busy", "value " + i).join();
                    }
                    ChainCursor head = ChainCursor.after(own.head());
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> !watch.position().isBefore(head));
                }
                watch.close();
                own.operations().prune().join();
                writer.put("quiet", "2").join();

                store.subscribe("quiet", watch.position(), changes::add);
                assertThat(changes.take().event().text()).contains("2");
                assertThat(catchThrowable(() -> store.subscribe("quiet", afterLastEvent, changes::add)
                                .ended()
                                .join()))
                        .hasStackTraceContaining(BlocksPrunedException.class.getName());
            }
        }
    }

    @Test
    void thePositionNeverPassesAnEventThatWasNotHandled() {
        ChainCursor start = now();
        account.call(CallBatch.of(grant(51), grant(52), grant(53))).join();
        List<FinalEvent<Grants.Given>> handled = new CopyOnWriteArrayList<>();
        EventSubscription failing = client.subscribe(Grants.Given.class, start, event -> {
            if (!handled.isEmpty()) {
                throw new IllegalStateException("for the test");
            }
            handled.add(event);
        });
        assertThatThrownBy(failing.ended()::join).hasCauseInstanceOf(IllegalStateException.class);
        failing.close();
        assertThat(failing.position()).isEqualTo(handled.get(0).at().next());

        CompletableFuture<EventSubscription> closing = new CompletableFuture<>();
        closing.complete(client.subscribe(Grants.Given.class, failing.position(), event -> {
            handled.add(event);
            closing.join().close();
        }));
        closing.join().ended().join();
        await().until(() -> !closing.join().position().equals(failing.position()));
        assertThat(closing.join().position()).isEqualTo(handled.get(1).at().next());
        assertThat(handled).extracting(event -> event.event().note()).containsExactly("order 51", "order 52");
    }

    @Test
    void aListenerCanWaitForACall() {
        CompletableFuture<Long> inner = new CompletableFuture<>();
        Subscription subscription = client.subscribe(Grants.Given.class, now(), event -> {
            if (event.event().note().equals("order 55")) {
                inner.complete(account.call(grant(56)).join().value());
            }
        });
        account.call(grant(55)).join();

        assertThat(inner.join()).isEqualTo(56);
        subscription.close();
    }

    @Test
    void proofsOfTransactionsAndQueriesVerify() throws Exception {
        Hash id = account.call(grant(60)).join().receipt().transactionId();
        Verified sent = client.proveAndVerify(ProofRequest.transaction(id)).join();
        Proof ofQuery = client.prove(new Grants.Find(60)).join().resultOrThrow();

        assertThat(sent.call(new Grants())).contains(grant(60));
        assertThat(((Verified) client.lightClient().verify(ofQuery)).answer(new Grants(), new Grants.Find(60)))
                .contains(grant(60));
        assertThat(client.prove(ProofRequest.receipt(Hash.ZERO)).join()).isInstanceOf(ProofResult.Unknown.class);
        assertThatThrownBy(client.proveAndVerify(ProofRequest.block(1_000_000))::join)
                .hasCauseInstanceOf(LedgerException.class)
                .hasMessageContaining("not final");
        for (ProofRequest request : List.of(
                ProofRequest.block(1),
                ProofRequest.receipt(id),
                ProofRequest.history(1),
                ProofRequest.epochs(),
                ProofRequest.schemas(1, List.of(TokenContract.ID)),
                ProofRequest.value(TokenContract.ID, Bytes.utf8("absent")),
                ProofRequest.ledgerValue(StateKeys.lane(account.id(), 0)))) {
            assertThat(client.proveAndVerify(request).join().attestors()).hasSize(1);
        }
    }

    @Test
    void theHistoryOfAKeyIsPaged() {
        Hash given = account.call(grant(80)).join().receipt().transactionId();
        account.callForOutcome(new Grants.Withdraw(80)).join();
        ContractId grants = new Grants().id();
        Bytes key = client.codecs().schemas().get(grants.name()).encodeKey("given", 80L);
        HistoryQuery<Bytes> query = HistoryQuery.encoded(grants, "given", key).limit(1);
        KeyHistory<Bytes> newest = client.history(query).join();

        assertThat(newest).isEqualTo(node.history(query).join());
        assertThat(newest.changes()).singleElement().matches(KeyChange::isRemoval);
        assertThat(client.history(query.after(newest.next().orElseThrow()))
                        .join()
                        .changes())
                .singleElement()
                .satisfies(change -> assertThat(change.transaction()).contains(given));
        assertThatThrownBy(client.history(query.after("nonsense"))::join)
                .hasCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(client.history(query.after("1.1." + Hash.ZERO))::join)
                .hasCauseInstanceOf(HistoryMismatchException.class);
        assertThatThrownBy(client.history(HistoryQuery.encoded(grants, "absent", key))::join)
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aStoreIsReadAsOfEveryHeightAndTimeAsItWasThen() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        KeyValueStore store = client.keyValueStore("as-of").as(account);
        List<String> keys = List.of("a", "b", "c");
        Map<String, String> model = new HashMap<>();
        Map<BlockRef, Map<String, String>> modelByBlock = new HashMap<>();
        for (int round = 0; round < 12; round++) {
            modelByBlock.put(client.latestBlock().join(), Map.copyOf(model));
            List<CompletableFuture<?>> writes = new ArrayList<>(List.of(store.put("other", "makes a block")));
            for (int i = random.nextInt(6); i > 0; i--) { // these share batches
                String key = keys.get(random.nextInt(keys.size()));
                String text = round + "." + i;
                boolean deletes = random.nextInt(3) == 0;
                writes.add(deletes ? store.delete(key) : store.put(key, text));
                model.compute(key, (same, old) -> deletes ? null : text);
            }
            writes.forEach(CompletableFuture::join);
        }

        modelByBlock.forEach((block, then) -> {
            Instant nextTime =
                    node.chain().block(block.height() + 1).join().orElseThrow().timestamp();
            for (AsOf asOf : List.of(
                    AsOf.height(block.height()), AsOf.time(block.timestamp()), AsOf.time(nextTime.minusNanos(1)))) {
                keys.forEach(key -> assertThat(store.get(key, asOf).join().map(KeyValue::text))
                        .as("%s as of %s", key, asOf)
                        .isEqualTo(Optional.ofNullable(then.get(key))));
            }
        });
        AsOf latest = AsOf.height(client.latestBlock().join().height());
        assertThat(store.get("other", latest).join())
                .isEqualTo(store.get("other").join());
    }

    @Test
    void anAsOfReadThatIsNotFinalOrIsInvalidFails() {
        KeyValueStore store = client.keyValueStore("never-written");
        Instant tomorrow = client.latestBlock().join().timestamp().plus(Duration.ofDays(1));

        for (AsOf future : List.of(AsOf.height(Long.MAX_VALUE), AsOf.time(tomorrow))) {
            assertThatThrownBy(store.get("key", future)::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            HistoryUnavailableException.class,
                            unavailable ->
                                    assertThat(unavailable.isNotFinalYet()).isTrue());
        }
        assertThat(store.get("key", AsOf.time(Instant.EPOCH.minusSeconds(1))).join())
                .isEmpty();
        assertThatThrownBy(() -> store.get("", AsOf.height(0))).isInstanceOf(IllegalArgumentException.class);
        HistoryQuery<Bytes> unknownTable = HistoryQuery.encoded(KeyValueContract.ID, "absent", Bytes.EMPTY);
        assertThatThrownBy(client.valueAsOf(unknownTable, AsOf.height(0))::join)
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aLogIsWrittenFollowedAndProven() throws InterruptedException {
        AppendOnlyLog log = client.log("audit").as(account);
        BlockingQueue<LogEntry> entries = new LinkedBlockingQueue<>();
        log.append("first").join();
        Subscription subscription = log.subscribe(0, entries::add);
        assertThat(entries.take()).isEqualTo(log.get(0).join().orElseThrow());
        log.append("second").join();

        assertThat(entries.take()).isEqualTo(log.get(1).join().orElseThrow());
        assertThat(log.prove(1).join().verify(client.lightClient()).text()).isEqualTo("second");
        subscription.close();
    }

    @Test
    void writesOfOneThreadKeepTheirOrderAndEachHasItsOwnResult() {
        AppendOnlyLog log = client.log("ordered").as(account);
        KeyValueStore store = client.keyValueStore("ordered").as(account);
        String padding = "x".repeat(500);

        List<CompletableFuture<Long>> appends = LongStream.range(0, 1_000)
                .mapToObj(i -> log.append(i + padding))
                .toList();
        CompletableFuture<Boolean> stale = log.compareAndAppend(0, "stale");
        CompletableFuture<Boolean> current = log.compareAndAppend(1_000, "current");
        List<CompletableFuture<Long>> puts = LongStream.range(0, 10)
                .mapToObj(i -> store.put("key", "value " + i))
                .toList();

        assertThat(appends.stream().map(CompletableFuture::join))
                .isEqualTo(LongStream.range(0, 1_000).boxed().toList());
        assertThat(List.of(stale.join(), current.join())).containsExactly(false, true);
        puts.forEach(CompletableFuture::join);
        assertThat(store.get("key").join().orElseThrow().text()).isEqualTo("value 9");
        assertThat(log.prove(777).join().verify(client.lightClient()).text()).isEqualTo(777 + padding);
    }

    @Test
    void aCallDepositsItsAttachment() {
        Deposit.DataClass benefits = new Deposit.DataClass("Town hall", "benefits");
        Town.decide(
                node,
                new AttachmentRecords.SetClass(
                        benefits, 1, 0, List.of(node.nodeId().key())));
        Attachment<Grants.Bill> bill = Attachment.of(new Grants.Bill(Town.NASTY, Blob.of(Bytes.utf8("\r\n--scan"))))
                .about(Town.id(FAMILY))
                .keptFor("Town hall");

        assertThat(account.call(new Grants.Prove(bill)).join().value()).isEqualTo(bill.commitment());
        assertThat(bill.deposit().terms().subject()).isEqualTo(Town.id(FAMILY));
        assertThat(account.open(bill.commitment())
                        .handle((opened, failure) -> failure.getCause())
                        .join())
                .as("it is about another account")
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        refusal -> assertThat(refusal.reason()).isPresent());

        Attachment<Grants.Bill> own = Attachment.of(new Grants.Bill(Town.NASTY, Blob.of(Bytes.utf8("scan"))));
        Hash id = account.call(new Grants.Prove(own)).join().value();
        LedgerAttachments.OpenAttachment opened = account.open(id).join();
        assertThat(opened.as(Grants.Bill.class).name()).isEqualTo(Town.NASTY);
        assertThat(opened.parts().get(1).bytes()).asString().isEqualTo("scan");
        assertThat(opened.disclose("name").isOf(id)).isTrue();
    }

    @Test
    void privateDataIsRefusedByNameBelowProtocol3() {
        Attachment<Grants.Bill> bill = Attachment.of(new Grants.Bill("name", Blob.of(Bytes.EMPTY)));

        assertThatThrownBy(account.call(new Grants.Prove(bill.visibleTo("town")))::join)
                .hasMessageContaining("tallystick propose protocol 3");
    }

    @Test
    void aReleaseReachesAnOpenClient() {
        Town.release(node, new MorePets());
        for (long order = 70; node.state().schemas().get("pets").schema().version() < 2; order++) {
            account.call(grant(order)).join();
        }
        client.latestBlock().join();

        assertThat(client.codecs().schemas().get("pets").schema().version()).isEqualTo(2);
    }

    @Test
    void closingEndsWhatIsInFlight(@TempDir Path directory) {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);
        try (Ledger own = Town.node(directory).service(gateway).open()) {
            own.ready().join();
            LedgerClient closing = clientOf(own, gateway);
            ContractCodec codec = closing.codecs().codec(Grants.Give.class);
            Transaction afterGap = Transaction.builder(own.chainId(), Town.id(FAMILY))
                    .laneAndSequence(0, 1)
                    .validUntil(own.now().plusSeconds(100))
                    .call(codec.id(), codec.encode(grant(1)))
                    .resourceLimit(100_000)
                    .build();
            CompletableFuture<SubmitResult> parked =
                    closing.submitForOutcome(TransactionCodec.sign(afterGap, List.of(FAMILY)));
            Hash id = TransactionCodec.id(afterGap);
            await().until(() -> own.status(id).join() instanceof TransactionStatus.Pending);
            Subscription subscription = closing.subscribe(Grants.Given.class, ChainCursor.START, event -> {});
            closing.close();
            closing.close();

            assertThat(parked.join()).isInstanceOf(SubmitResult.Indeterminate.class);
            assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(LedgerClosedException.class);
            assertThatThrownBy(closing.latestBlock()::join).hasCauseInstanceOf(LedgerClosedException.class);
            assertThatThrownBy(() ->
                            closing.account(FAMILY).callForOutcome(grant(2)).join())
                    .hasRootCauseInstanceOf(LedgerClosedException.class);
        }
    }
}
