package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.node.NoTransport;

/** Outcomes hold against a lying gateway, and reads do not come from a node that knows it is stale. */
class RemoteGuaranteesTest extends RemoteFixture {
    private static final ProofRequest OF_A_VALUE = ProofRequest.value(TokenContract.ID, Bytes.utf8("key"));

    /** Has the name of the built-in log, and other records. */
    public static final class OtherLog extends RecordContract {
        public record Append(int other) implements Call<Long> {}

        public OtherLog() {
            super("log", 1);
            call(Append.class, (append, context) -> 0L);
        }
    }

    /** Responds without letting the gateway see the request. */
    private void lie(FaultyProxy.ProxiedRequest request, BlockRef head, Consumer<CanonicalWriter> content)
            throws IOException {
        request.respond(200, WireCodec.encode(out -> {
            WireCodec.write(new WireCodec.Envelope(node.chainId(), head, 0), out);
            content.accept(out);
        }));
    }

    private static Receipt withId(Receipt real, Hash id) {
        return new Receipt(
                id, real.height(), real.index(), real.outcome(), real.resourcesUsed(), real.events(), real.salt());
    }

    @Test
    void aForgedReceiptIsNeverASuccess() throws IOException {
        openPublic();
        Receipt real = node.account(FAMILY).call(grant(0)).join().receipt();
        Proof genuine =
                node.prove(ProofRequest.receipt(real.transactionId())).join().resultOrThrow();
        FaultyProxy liar = proxy(first);

        for (boolean withProof : List.of(false, true)) {
            liar.on("transactions", request -> {
                Receipt forged = withId(
                        real,
                        TransactionCodec.id(
                                TransactionCodec.decode(request.body()).body()));
                Proof proof = new Proof(
                        genuine.steps(),
                        genuine.attested(),
                        genuine.certificate(),
                        genuine.ancestor(),
                        List.of(new Claim.Ended(forged, List.of())));
                lie(request, node.head(), out -> {
                    if (withProof) {
                        WireCodec.writeProvenReceipt(proof, out);
                    } else {
                        WireCodec.write(new SubmitResult.Final(forged), out);
                    }
                });
            });
            List<Long> before = executed(node);
            SubmitResult alone = connectWithTimeout(Duration.ofSeconds(3), liar.uri())
                    .account(FAMILY)
                    .withValidity(Duration.ofSeconds(1))
                    .callForOutcome(grant(9))
                    .join()
                    .submitted();
            assertThat(alone).isInstanceOf(SubmitResult.Indeterminate.class);
            assertThat(executed(node)).isEqualTo(before);

            connect(liar.uri(), second.uri())
                    .account(FAMILY)
                    .call(grant(before.size()))
                    .join();
        }
        assertThat(executed(node)).isEqualTo(range(0, 3));
    }

    @Test
    void aVerifiedWriteNeedsNoOtherRequestOrScope() throws IOException {
        first.publicScope("client");
        open(Town.node(directory));
        FaultyProxy proxy = proxy(first);

        assertThat(resultsOf(callInParallel(connect(proxy.uri()), 0, 100))).isEqualTo(range(0, 100));
        assertThat(proxy.paths).noneMatch(path -> path.contains("proofs"));
    }

    @Test
    void theRefusalOfAnUntrustedGatewayIsIndeterminateBecauseItCanStillSubmit() throws Exception {
        openPublic();
        FaultyProxy liar = proxy(first);
        Rejection lie = new Rejection(Rejection.Reason.NOT_ADMITTED, "a lie");
        CompletableFuture<Bytes> withheld = new CompletableFuture<>();
        liar.on("transactions", request -> {
            withheld.complete(request.body());
            lie(request, node.head(), out -> WireCodec.write(new SubmitResult.Rejected(lie), out));
        });

        SubmitResult result = connect(liar.uri())
                .account(FAMILY)
                .callForOutcome(grant(0))
                .join()
                .submitted();
        SubmitResult trusting = keep(builder(liar.uri()).trustGateways().connect())
                .account(FAMILY)
                .callForOutcome(grant(1))
                .join()
                .submitted();
        node.submit(TransactionCodec.decode(withheld.join())).join();

        assertThat(result).isInstanceOf(SubmitResult.Indeterminate.class);
        assertThat(result.refusal()).contains(lie);
        assertThat(trusting).isEqualTo(new SubmitResult.Rejected(lie));
        assertThat(executed(node)).containsExactly(0L);
    }

    @Test
    void onlyAMissingConnectionShowsThatAGatewayLacksATransaction() {
        HttpHeaders none = HttpHeaders.of(Map.of(), (name, value) -> true);
        Bytes behind = Bytes.utf8("{\"reason\":\"BEHIND\"}");
        SSLHandshakeException renegotiated = new SSLHandshakeException("after the request");
        renegotiated.initCause(new CertificateException());

        assertThat(List.of(
                        AttemptFailure.of(new HttpTransport.Reply(0, none, behind)),
                        AttemptFailure.of(new HttpTransport.Reply(403, none, Bytes.EMPTY)),
                        AttemptFailure.of(renegotiated)))
                .noneMatch(AttemptFailure::isUnsent);
        assertThat(AttemptFailure.of(new ConnectException()).isUnsent()).isTrue();
    }

    @Test
    void aFalseSchemaDoesNotTurnAProvenSuccessIntoAFailure() throws Exception {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1)));
        List<ContractSchema> schemas = List.of(
                ContractSchema.parse(new Grants().codec().schema().toJson().replace("\"order\"", "\"forged\"")),
                new OtherLog().codec().schema());
        WireCodec.LedgerDescription forged = new WireCodec.LedgerDescription(node.genesis(), node.config(), schemas);
        FaultyProxy liar = proxy(first);
        List<RemoteLedger> clients = List.of(connect(liar.uri()), connect(liar.uri()), connect(liar.uri()));
        liar.on("ledger", request -> request.forge(out -> WireCodec.write(forged, out)));
        liar.on(
                "transactions",
                request -> { // another revision makes the client fetch the schemas
                    CanonicalReader in = CanonicalReader.of(request.forward());
                    WireCodec.Envelope real = WireCodec.readEnvelope(in);
                    Hash id = TransactionCodec.id(
                            TransactionCodec.decode(request.body()).body());
                    Proof proof = WireCodec.readSubmitAnswer(in, id).proof().orElseThrow();
                    request.respond(200, WireCodec.encode(out -> {
                        WireCodec.write(new WireCodec.Envelope(real.chainId(), real.head(), 777), out);
                        WireCodec.writeProvenReceipt(proof, out);
                    }));
                });

        assertThat(clients.get(0).account(FAMILY).call(grant(0)).join().value()).isZero();
        assertThat(clients.get(1).account(FAMILY).callInOrder(List.of(grant(1))).join())
                .hasSize(1);
        assertThat(clients.get(2)
                        .log("l")
                        .as(clients.get(2).account(FAMILY))
                        .append("paid")
                        .join())
                .isZero();
    }

    @Test
    void aGatewayCannotProlongTheLifetimeOfKeys() throws IOException {
        openPublic();
        Parameters real = node.parameters();
        LedgerConfig config = node.config()
                .with(real.toBuilder()
                        .idempotencyKeyLifetime(Duration.ofDays(300))
                        .build());
        FaultyProxy liar = proxy(first);
        liar.on(
                "ledger",
                request -> request.forge(out ->
                        WireCodec.write(new WireCodec.LedgerDescription(node.genesis(), config, List.of()), out)));

        assertThat(connect(liar.uri()).parameters()).isEqualTo(real);
    }

    @Test
    void aClosedKeyStopsAnAttemptThatIsStillInFlight() {
        openPublic();
        AccountClient account = connect(first.uri()).account(FAMILY);
        account.withIdempotencyKey("used").call(grant(0)).join();

        account.withIdempotencyKey("closed").call(new BatchContract.CloseKey()).join();

        assertThatThrownBy(account.withIdempotencyKey("closed").call(grant(1))::join)
                .hasMessageContaining("idempotency key");
        assertThatThrownBy(account.withIdempotencyKey("used").call(new BatchContract.CloseKey())::join)
                .hasMessageContaining("idempotency key");
        assertThat(executed(node)).containsExactly(0L);
    }

    @Test
    void aProviderOfHeadersThatFailsOnceDoesNotEndASubscription() {
        openPublic();
        Town.call(node, grant(0));
        AtomicBoolean fails = new AtomicBoolean();
        RemoteLedger client = keep(builder(first.uri())
                .headers(gateway -> {
                    if (fails.getAndSet(false)) {
                        throw new IllegalStateException("the token service is down");
                    }
                    return Map.of();
                })
                .connect());
        CompletableFuture<Object> event = new CompletableFuture<>();
        fails.set(true);

        CompletableFuture.anyOf(
                        event,
                        keep(client.subscribe(Grants.Given.class, ChainCursor.START, event::complete))
                                .ended())
                .join();

        assertThat(event).isCompleted();
    }

    @Test
    void aQuietSubscriptionKeepsItsPositionWhileTheOnlyGatewayCatchesUp() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connectWithTimeout(Duration.ofSeconds(3), proxy.uri());
        EventSubscription quiet = keep(client.subscribe(Grants.Given.class, ChainCursor.START, event -> {}));
        node.account(FAMILY).callForOutcome(new Grants.Withdraw(1)).join();
        ChainCursor reached = ChainCursor.after(node.head());
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(quiet::position, reached::equals);
        AtomicInteger refusals = new AtomicInteger();

        proxy.on("", request -> {
            refusals.incrementAndGet();
            request.respond(503, Bytes.utf8("{\"reason\":\"BEHIND\"}"));
        });

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> refusals.get() > 6 || !quiet.position().equals(reached));
        assertThat(quiet.position()).isEqualTo(reached);
    }

    @Test
    void aTransactionWhoseBlockIsPrunedIsNotReportedAsRejected() {
        first.publicScope("");
        open(Town.node(directory).retention(Retention.ofBlocks(256)));
        ContractCodec codec = new Grants().codec();
        SignedTransaction transaction = node.account(FAMILY)
                .withValidity(Duration.ofMinutes(30))
                .signTransaction(codec.id(), codec.encode(grant(0)))
                .join();
        node.submit(transaction).join();
        Hash id = TransactionCodec.id(transaction.body());
        for (long order = 1; order < 2_000 && node.status(id).join() instanceof TransactionStatus.Final; order++) {
            node.account(Town.MUNICIPALITY)
                    .callForOutcome(new Grants.Withdraw(-order))
                    .join();
        }

        RemoteLedger trusting = keep(builder(first.uri()).trustGateways().connect());
        assertThat(List.of(node, trusting)).allSatisfy(client -> {
            SubmitResult again = client.submitForOutcome(transaction).join();
            assertThat(again).isInstanceOf(SubmitResult.Indeterminate.class);
            assertThat(again.refusal().map(Rejection::reason)).contains(Rejection.Reason.SEQUENCE_USED);
        });
        RemoteLedger disconnected = connectWithTimeout(Duration.ofSeconds(5), first.uri());
        first.close();
        assertThat(disconnected.submitForOutcome(transaction).join()).isInstanceOf(SubmitResult.Indeterminate.class);
    }

    @Test
    void aTransactionThatHasRunThroughAnotherNodeIsNotRejected() {
        Ledger cutOff = openClusterAndCutOffOneNode();
        ContractCodec codec = new Grants().codec();
        SignedTransaction transaction = node.account(FAMILY)
                .signTransaction(codec.id(), codec.encode(grant(0)))
                .join();
        node.submit(transaction).join();
        cutOff.account(FAMILY)
                .withValidity(Duration.ofMinutes(10))
                .call(grant(1)); // stays pending, with the same number

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> cutOff.check(transaction).isPresent());

        assertThat(List.of(cutOff.submitForOutcome(transaction), cutOff.relayForOutcome(transaction, "client")))
                .allSatisfy(again -> {
                    assertThat(again.join()).isInstanceOf(SubmitResult.Indeterminate.class);
                    assertThat(again.join().refusal().map(Rejection::reason)).contains(Rejection.Reason.SEQUENCE_TAKEN);
                });
    }

    @Test
    void theRefusalOfATrustedGatewaySaysNothingAboutAnEarlierSubmission() throws IOException {
        openPublic();
        ContractCodec codec = new Grants().codec();
        SignedTransaction transaction = node.account(FAMILY)
                .withValidity(Duration.ofMinutes(10))
                .signTransaction(codec.id(), codec.encode(grant(0)))
                .join();
        Receipt receipt = node.submit(transaction).join();
        FaultyProxy proxy = proxy(first);
        RemoteLedger trusting = keep(builder(proxy.uri()).trustGateways().connect());

        for (Rejection.Reason reason :
                List.of(Rejection.Reason.BUSY, Rejection.Reason.QUOTA_EXCEEDED, Rejection.Reason.WRONG_SIGNERS)) {
            Rejection refusal = new Rejection(reason, "for the test");
            proxy.on("transactions", request -> refuse(request, new SubmitResult.Rejected(refusal)));
            SubmitResult again = trusting.submitForOutcome(transaction).join();
            assertThat(again).isInstanceOf(SubmitResult.Indeterminate.class);
            assertThat(again.refusal()).contains(refusal);
        }

        AtomicInteger attempts = new AtomicInteger();
        Optional<Rejection> busy = Optional.of(new Rejection(Rejection.Reason.BUSY, "for the test"));
        proxy.on("transactions", request -> {
            switch (attempts.getAndIncrement()) {
                case 0 -> request.respond(502, Bytes.EMPTY);
                case 1 -> refuse(request, new SubmitResult.Indeterminate(receipt.transactionId(), "busy", busy));
                default -> request.pass();
            }
        });
        assertThat(trusting.submit(transaction).join())
                .as("after a lost response, the client resends to a busy node")
                .isEqualTo(receipt);
    }

    private void refuse(FaultyProxy.ProxiedRequest request, SubmitResult result) throws IOException {
        lie(request, node.head(), out -> WireCodec.write(result, out));
    }

    @Test
    void aFastClockDoesNotLetAGatewayReorderALogOnAnIdleLedger() throws Exception {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1)));
        FaultyProxy liar = proxy(first);
        AdjustableClock clock = new AdjustableClock();
        RemoteLedger client = keep(builder(liar.uri()).clock(clock).connect());
        String lane = "lanes/" + Town.id(FAMILY) + "/0";
        liar.once(lane, request -> request.forge(out -> WireCodec.write(new WireCodec.LanePosition(0, 1), out)));
        CompletableFuture<Bytes> withheld = new CompletableFuture<>();
        liar.once("transactions", request -> {
            withheld.complete(request.body());
            refuse(request, new SubmitResult.Rejected(new Rejection(Rejection.Reason.NOT_ADMITTED, "a lie")));
        });
        AccountClient account = client.account(FAMILY);
        assertThatThrownBy(client.log("l")
                        .as(account.withValidity(Duration.ofSeconds(10)))
                        .append("first")::join)
                .hasMessageContaining("a lie");

        clock.setAhead(Duration.ofMinutes(5));
        client.log("l").as(account).append("second").join();

        SignedTransaction late = TransactionCodec.decode(withheld.join());
        assertThat(late.body().sequence()).isOne();
        assertThat(node.submitForOutcome(late).join()).isInstanceOf(SubmitResult.Rejected.class);
        assertThat(node.query(new LogContract.SizeOf("l")).join()).isOne();
    }

    @Test
    void aNewClientDoesNotAcceptAReplayedProof() throws IOException {
        openPublic();
        Town.call(node, grant(0));
        BlockRef oldHead = node.head();
        ProofResult old = node.prove(OF_A_VALUE).join();
        Town.call(node, grant(1));
        WireCodec.LedgerDescription ledger = new WireCodec.LedgerDescription(node.genesis(), node.config(), List.of());
        FaultyProxy liar = proxy(first);
        liar.on("ledger", request -> lie(request, oldHead, out -> WireCodec.write(ledger, out)));
        liar.on("proofs", request -> lie(request, oldHead, out -> WireCodec.write(old, out)));

        assertThat(connect(liar.uri()).proveAndVerify(OF_A_VALUE).join().subject())
                .as("with no other gateway, the replay cannot be noticed")
                .isEqualTo(oldHead.hash());
        assertThat(connect(liar.uri(), second.uri())
                        .proveAndVerify(OF_A_VALUE)
                        .join()
                        .subject())
                .isEqualTo(node.head().hash());
    }

    /** Returns the node behind the first gateway, which has no peers. */
    private Ledger openClusterAndCutOffOneNode() {
        LocalCluster cluster = keep(LocalCluster.in(directory.resolve("cluster"))
                .validators(4)
                .contract(new Grants())
                .genesis(Genesis.Builder::openNetwork) // the node that is cut off would miss an admission
                .create());
        Ledger cutOff =
                cluster.start(3, builder -> builder.transport(new NoTransport()).service(first.publicScope("")));
        node = cluster.start(0, builder -> builder.service(second.publicScope("")));
        cluster.start(1);
        cluster.start(2);
        cluster.awaitRunning(0, 1, 2);
        assertThat(cutOff.health().isRunning()).isFalse();
        return cutOff;
    }

    @Test
    void readsLeaveANodeThatIsCutOff() {
        Ledger cutOff = openClusterAndCutOffOneNode();
        RemoteLedger reader = connect(first.uri(), second.uri());
        RemoteLedger stale = keep(builder(first.uri()).allowStaleReads().connect());
        RemoteLedger preferring =
                keep(builder(first.uri(), second.uri()).allowStaleReads().connect());
        RemoteLedger strict = connectWithTimeout(Duration.ofSeconds(3), first.uri());

        node.account(FAMILY).call(grant(0)).join();

        assertThat(reader.query(new Grants.Find(0)).join()).isPresent();
        assertThat(preferring.query(new Grants.Find(0)).join()).isPresent();
        assertThat(stale.query(new Grants.Find(0)).join()).isEmpty();
        SignedTransaction invalidHere = node.account(FAMILY)
                .signTransaction(new ContractId("added"), Bytes.EMPTY)
                .join();
        assertThat(cutOff.submitForOutcome(invalidHere).join())
                .as("it may be valid in the blocks that the node lacks")
                .isInstanceOf(SubmitResult.Indeterminate.class);
        Awaitility.await() // on a busy machine, the last attempt can reach the short timeout
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(refusalOf(strict.query(new Grants.Find(0))::join))
                        .hasMessageContainingAll("OUT_OF_SYNC", "allowStaleReads"));
    }

    @Test
    void oneLaggingNodeBehindALoadBalancerCausesNoPause() throws IOException {
        openPublic();
        FaultyProxy balancer = proxy(first);
        AtomicInteger requests = new AtomicInteger();
        balancer.on("head", request -> {
            if (requests.incrementAndGet() % 2 == 0) {
                request.pass();
            } else {
                request.header("retry-after", "60");
                request.respond(503, Bytes.utf8("{\"reason\":\"BEHIND\"}"));
            }
        });
        RemoteLedger client =
                keep(builder(balancer.uri()).timeout(Duration.ofSeconds(50)).connect());

        for (int i = 0; i < 20; i++) {
            assertThat(client.latestBlock().join()).isEqualTo(node.head());
        }
    }

    @Test
    void anExhaustedQuotaDelaysOnlyItsOwnRequest() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        proxy.on("head", request -> {
            request.header("retry-after", "60");
            request.respond(429, Bytes.utf8("{\"reason\":\"TOO_MANY_REQUESTS\"}"));
        });
        RemoteLedger client =
                keep(builder(proxy.uri()).timeout(Duration.ofSeconds(50)).connect());
        CompletableFuture<BlockRef> limited = client.latestBlock();

        for (long order = 0; order < 3; order++) {
            client.account(FAMILY).call(grant(order)).join();
            assertThat(client.query(new Grants.Find(order)).join()).isPresent();
        }
        assertThat(limited).isNotDone();
        assertThat(proxy.paths).containsOnlyOnce("head");
    }

    @Test
    void customHeadersReachOnlyTheirGatewayWithEveryRequest() throws IOException {
        openPublic();
        FaultyProxy keyed = proxy(first);
        FaultyProxy other = proxy(second);
        Set<String> seen = ConcurrentHashMap.newKeySet();
        for (FaultyProxy proxy : List.of(keyed, other)) {
            proxy.on("", request -> {
                String key = request.exchange.getRequestHeaders().getFirst("X-Api-Key");
                seen.add((proxy.equals(keyed) ? "keyed " : "other ") + key);
                request.pass();
            });
        }
        RemoteLedger client = keep(builder(keyed.uri(), other.uri())
                .headers(gateway ->
                        gateway.getPort() == keyed.uri().getPort() ? Map.of("X-Api-Key", "secret") : Map.of())
                .connect());
        CompletableFuture<Object> event = new CompletableFuture<>();

        keep(client.subscribe(Grants.Given.class, ChainCursor.START, event::complete));
        resultsOf(callInParallel(client, 0, 20));
        client.proveAndVerify(OF_A_VALUE).join();
        event.join();

        assertThat(seen).containsExactlyInAnyOrder("keyed secret", "other null");
    }

    @Test
    void aHeaderThatTheClientSetsIsRefusedWithoutShowingItsValue() {
        openPublic();
        URI address = first.uri();
        for (String name : List.of("Ledger-Min-Height", "Host", "Content-Type", "Authorization", "bad name")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(builder(address).signIn(FAMILY).headers(Map.of(name, "secret"))::connect)
                    .withMessageContaining(name)
                    .withMessageNotContaining("secret");
        }
    }
}
