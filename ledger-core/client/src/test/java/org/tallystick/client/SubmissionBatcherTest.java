package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.client.HttpTransport.Reply;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** Shared requests to a real gateway. Most tests decide themselves when the queued callbacks have run. */
class SubmissionBatcherTest extends RemoteFixture {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Bytes ONLY_FIRST = WireCodec.encode(
            out -> SharedRequestCodec.write(new SharedRequestCodec.PartResponse(0, 200, Bytes.EMPTY), out));

    private final List<Runnable> callbacks = new ArrayList<>();
    private FaultyProxy proxy;
    private GatewayEndpoint gateway;
    private HttpTransport transport;
    private SubmissionBatcher batcher;

    @BeforeEach
    void openBatcher() throws IOException {
        openPublic();
        proxy = proxy(first);
        SystemRuntime runtime = keep(new SystemRuntime("batcher", (thread, failure) -> {}));
        Executor executor = runtime.serial("requests");
        ClientSettings settings = new ClientSettings(
                node.chainId(),
                List.of(proxy.uri()),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                false,
                true,
                false,
                address -> Map.of(),
                1,
                TIMEOUT,
                Clock.systemUTC());
        gateway = new GatewayEndpoint(proxy.uri(), settings, runtime);
        transport = keep(new HttpTransport(runtime, executor, Optional.empty(), TIMEOUT));
        batcher = new SubmissionBatcher(transport, executor, callbacks::add, TIMEOUT);
    }

    private SignedTransaction signed(int lane, long sequence) {
        TokenContract.Issue call = new TokenContract.Issue("EUR", Town.id(FAMILY), Amount.of(1));
        Transaction body = Transaction.builder(node.chainId(), Town.id(FAMILY))
                .laneAndSequence(lane, sequence)
                .validUntil(node.now().plusSeconds(300))
                .call(TokenContract.ID, new TokenContract().codec().encode(call))
                .resourceLimit(node.config().parameters().maxResourceLimit())
                .build();
        return TransactionCodec.sign(body, List.of(FAMILY));
    }

    private List<CompletableFuture<Optional<Reply>>> offerTogether(List<Bytes> bodies) {
        List<CompletableFuture<Optional<Reply>>> replies = new ArrayList<>();
        for (Bytes body : bodies) {
            replies.add(new CompletableFuture<>());
            batcher.offer(
                    gateway,
                    GatewayCall.post("transactions", body, (in, context) -> body),
                    0,
                    replies.get(replies.size() - 1));
        }
        callbacks.remove(0).run();
        return replies;
    }

    private static List<Bytes> encode(List<SignedTransaction> transactions) {
        return transactions.stream().map(TransactionCodec::encode).toList();
    }

    private static SubmitResult resultOf(CompletableFuture<Optional<Reply>> reply, SignedTransaction transaction)
            throws MalformedException {
        CanonicalReader in = CanonicalReader.of(reply.join().orElseThrow().body());
        WireCodec.readEnvelope(in);
        return WireCodec.readSubmitAnswer(in, TransactionCodec.id(transaction.body()))
                .result();
    }

    @Test
    void eachTransactionGetsItsOwnResultWithoutWaitingForAStuckOne() throws MalformedException {
        SignedTransaction behindGap = signed(1, 1);
        SignedTransaction ready = signed(2, 0);
        SignedTransaction invalid = signed(3, 1_000_000);

        List<CompletableFuture<Optional<Reply>>> replies = offerTogether(encode(List.of(behindGap, ready, invalid)));

        assertThat(resultOf(replies.get(1), ready)).isInstanceOf(SubmitResult.Final.class);
        assertThat(resultOf(replies.get(2), invalid).refusal().map(Rejection::reason))
                .contains(Rejection.Reason.SEQUENCE_TOO_HIGH);
        assertThat(replies.get(0)).isNotDone();
        node.submitForOutcome(signed(1, 0)).join();
        assertThat(resultOf(replies.get(0), behindGap)).isInstanceOf(SubmitResult.Final.class);
        assertThat(proxy.paths).containsExactly("submissions");
    }

    @Test
    void requestsAreFilledInOrderUpToTheirLimits() {
        List<List<Bytes>> requests = new CopyOnWriteArrayList<>();
        proxy.on("submissions", request -> {
            requests.add(SharedRequestCodec.decodeRequest(request.body()));
            request.respond(413, Bytes.utf8("too large"));
        });
        List<Bytes> bodies = new ArrayList<>();
        IntStream.range(0, 66).forEach(number -> bodies.add(Bytes.utf8("small " + number)));
        IntStream.of(16_001, 8_000, 8_000, 1).forEach(size -> bodies.add(Bytes.wrap(new byte[size])));

        assertThat(offerTogether(bodies).stream().map(reply -> reply.join().map(Reply::status)))
                .containsOnly(Optional.of(413), Optional.empty());
        assertThat(requests)
                .containsExactlyInAnyOrder(bodies.subList(0, 64), bodies.subList(64, 66), bodies.subList(67, 69));
    }

    @Test
    void aLoneTransactionIsLeftToTheCallerAndAPartIsRefusedAlone() {
        assertThat(offerTogether(encode(List.of(signed(1, 0)))).get(0).join()).isEmpty();
        assertThat(proxy.paths).isEmpty();

        List<CompletableFuture<Optional<Reply>>> replies =
                offerTogether(List.of(Bytes.utf8("malformed"), TransactionCodec.encode(signed(1, 0))));
        assertThat(replies.stream().map(reply -> reply.join().orElseThrow().status()))
                .containsExactly(400, 200);
    }

    @Test
    void transactionsOfARefusedSharedRequestAreSentAlone() {
        proxy.on("submissions", request -> request.respond(413, Bytes.utf8("too large")));

        assertThat(resultsOf(callInParallel(connect(proxy.uri()), 0, 100))).isEqualTo(range(0, 100));
    }

    @Test
    void aPartWithoutAResponseMayHaveArrived() {
        List<Bytes> bodies = encode(List.of(signed(1, 0), signed(2, 0)));
        for (Bytes response : List.of(ONLY_FIRST, Bytes.utf8("<html>a portal</html>"))) {
            proxy.once("submissions", request -> request.respond(200, response));
            assertThatThrownBy(offerTogether(bodies).get(1)::join)
                    .satisfies(failure -> assertThat(AttemptFailure.of(failure).mayHaveArrived())
                            .isTrue());
        }

        proxy.once("submissions", request -> request.respond(502, Bytes.utf8("<html>Bad gateway")));
        assertThat(offerTogether(bodies).get(1).join().map(Reply::status)).contains(502);
    }

    @Test
    void theEndOfAResponseDoesNotFailAPartThatWaitsForItsDelivery() throws InterruptedException {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        batcher = new SubmissionBatcher(transport, tasks::add, callbacks::add, TIMEOUT);
        proxy.once("submissions", request -> request.respond(200, ONLY_FIRST));
        List<CompletableFuture<Optional<Reply>>> replies = offerTogether(List.of(Bytes.EMPTY, Bytes.EMPTY));

        tasks.take().run();
        assertThatThrownBy(replies.get(1)::join).hasMessageContaining("lacks this transaction");
        tasks.take().run();

        assertThat(replies.get(0).join()).isPresent();
    }

    @Test
    void aClientSharesRequestsAndRecoversLostResponsesWithTheSameTransactions() {
        proxy.on("submissions", FaultyProxy.ProxiedRequest::forward);
        List<Grants.Give> calls =
                LongStream.range(0, 128).mapToObj(RemoteFixture::grant).toList();

        List<CallOutcome<Long>> outcomes = connect(proxy.uri(), second.uri())
                .account(FAMILY)
                .callInOrderForOutcomes(calls)
                .join();

        assertThat(outcomes.stream().map(CallOutcome::resultOrThrow)).isEqualTo(range(0, 128));
        assertThat(executed(node)).isEqualTo(range(0, 128));
        assertThat(proxy.paths).contains("submissions");
    }

    @Test
    void aPipelineOfLargeTransactionsIsSentOnce() {
        List<CallBatch> calls = LongStream.range(0, 128)
                .mapToObj(number -> new CallBatch(LongStream.range(0, 21)
                        .mapToObj(index -> Town.grant(21 * number + index, 1, "x".repeat(3_000)))
                        .toList()))
                .toList();

        var outcomes = connect(proxy.uri())
                .account(FAMILY)
                .callInOrderForOutcomes(calls)
                .join();

        assertThat(outcomes)
                .hasSize(128)
                .allMatch(outcome -> outcome.receiptOrThrow().succeeded());
        assertThat(proxy.paths).filteredOn("transactions"::equals).hasSize(128);
    }
}
