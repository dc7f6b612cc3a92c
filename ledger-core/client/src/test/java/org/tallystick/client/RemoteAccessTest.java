package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.CallResult;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.http.BoundedHttp;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/** Signing in, what each scope discloses, TLS, and what a client leaves behind. */
class RemoteAccessTest extends RemoteFixture {
    /** A contract that the client cannot instantiate. */
    public static final class Greeter extends RecordContract {
        public record Settings(@MaxBytes(20) String greeting) {}

        public record Greeting() implements Query<Integer> {}

        public Greeter(Settings settings) {
            super("greeter", 1, settings);
            query(Greeting.class, (query, state) -> settings.greeting().length());
        }
    }

    private RemoteLedger signIn(URI gateway, Signer key) {
        return keep(builder(gateway).signIn(key).connect());
    }

    @Test
    void aPrivateGatewayNeedsAReaderWhomTheContractSees() {
        open(Town.node(directory));

        assertThat(refusalOf(() -> connect(first.uri()))).hasMessageContaining("RemoteLedger.Builder.signIn");
        GatewayException refusal = refusalOf(() -> signIn(first.uri(), FAMILY));
        assertThat(refusal.reason()).isEqualTo("MissingRole");
        assertThat(refusal.isRetryable()).isFalse();
        assertThat(signIn(first.uri(), MUNICIPALITY).query(new Grants.WhoAsks()).join())
                .contains(Town.id(MUNICIPALITY));
    }

    @Test
    void withoutMembersAListedReaderSendsOnlyItsOwnCalls() {
        first.reader(Town.id(FAMILY));
        open(Town.node(directory));
        RemoteLedger client = signIn(first.uri(), FAMILY);
        AccountClient throwaway = client.account(Town.key(40));

        List<CompletableFuture<CallResult<Long>>> calls = // concurrent, so that they share a request
                List.of(throwaway.call(grant(1)), throwaway.call(grant(2)), throwaway.call(grant(3)));

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call::join)
                        .hasMessageContainingAll("NOT_ADMITTED", "sign in as the sender"));
        assertThat(node.head().height()).isZero();
        assertThat(client.account(FAMILY).call(grant(4)).join().receipt().succeeded())
                .isTrue();
    }

    @Test
    void allEventsOfAContractNeedItsWholeScopeButNotItsClasses() throws InterruptedException {
        first.publicScope("client").publicScope("contracts/grants/Given").publicScope("contracts/token");
        open(Town.node(directory));
        Town.call(node, CallBatch.of(grant(1), new TokenContract.Issue("EUR", Town.id(FAMILY), Amount.of(5))));
        RemoteLedger client = connect(first.uri());
        BlockingQueue<FinalEvent<DecodedEvent>> events = new LinkedBlockingQueue<>();

        assertThatThrownBy(client.subscribe(new Grants().id(), ChainCursor.START, events::add)
                        .ended()::join)
                .hasCauseInstanceOf(GatewayException.class);
        assertThat(events).isEmpty();
        client.subscribe(TokenContract.ID, ChainCursor.START, events::add);
        FinalEvent<DecodedEvent> event = events.take();
        assertThat(event.receipt().events())
                .singleElement()
                .matches(raw -> raw.contract().equals(TokenContract.ID)
                        && raw.name().equals(event.event().value().type().name()));
    }

    @Test
    void aNarrowScopeDisclosesOnlyItsEventsAndTheReadersOwnTransactions() throws InterruptedException {
        first.publicScope("client").publicScope("contracts/grants/Given").publicScope("contracts/grants/WhoAsks");
        open(Town.node(directory));
        RemoteLedger client = signIn(first.uri(), FAMILY);
        Call<?> secret = new TokenContract.Issue("EUR", Town.id(FAMILY), Amount.of(5));
        Receipt foreign = node.account(MUNICIPALITY)
                .callForOutcome(CallBatch.of(secret, grant(1)))
                .join()
                .receiptOrThrow();
        Hash own = client.account(FAMILY).call(grant(2)).join().receipt().transactionId();
        BlockingQueue<FinalEvent<Grants.Given>> events = new LinkedBlockingQueue<>();
        client.subscribe(Grants.Given.class, ChainCursor.START, events::add);

        FinalEvent<Grants.Given> event = events.take();
        assertThat(event.at().index()).isEqualTo(foreign.events().size() - 1).isPositive();
        assertThat(event.receipt().events()).hasSize(1);
        assertThat(event.receipt().outcome()).isEqualTo(new Outcome.Succeeded(Bytes.EMPTY));
        assertThat(client.status(own).join()).isInstanceOf(TransactionStatus.Final.class);
        assertThat(client.status(foreign.transactionId()).join()).isInstanceOf(TransactionStatus.Unknown.class);
        client.proveAndVerify(ProofRequest.transaction(own)).join();
        for (CompletableFuture<?> denied : List.of(
                client.query(new Grants.Find(1)),
                client.prove(new Grants.WhoAsks()),
                client.prove(ProofRequest.transaction(foreign.transactionId())),
                client.prove(ProofRequest.receipt(foreign.transactionId())),
                client.prove(ProofRequest.block(1)),
                client.prove(ProofRequest.value(new Grants().id(), Bytes.utf8("key"))),
                client.prove(ProofRequest.ledgerValue(Bytes.utf8("key"))),
                client.subscribe(TokenContract.Issued.class, ChainCursor.START, issued -> {})
                        .ended())) {
            assertThat(refusalOf(denied::join).reason()).isEqualTo("MissingRole");
        }
    }

    @Test
    void aQueryCannotBorrowThePathOfAnotherNorAProofAStrangersSequenceNumber() throws IOException {
        first.publicScope("client").publicScope("contracts/grants/WhoAsks");
        open(Town.node(directory));
        Town.call(node, grant(1));
        FaultyProxy proxy = proxy(first);
        proxy.on("queries", request -> request.pass("/v1/encoded/queries/grants/WhoAsks", Long.MAX_VALUE));
        Transaction body = node.chain()
                .block(1)
                .join()
                .orElseThrow()
                .block()
                .transactions()
                .get(0)
                .body();
        WireCodec.SequenceSearch search =
                new WireCodec.SequenceSearch(TransactionCodec.sign(body, List.of(FAMILY)), 0, ProofRequest.epochs());
        BoundedHttp http = new BoundedHttp("test", 1 << 20, Duration.ofMinutes(1));
        byte[] forged = WireCodec.encode(out -> WireCodec.write(search, out)).toArray();

        assertThat(refusalOf(
                        keep(builder(proxy.uri()).unverifiedReads().connect()).query(new Grants.Find(1))::join))
                .hasMessageContaining("not the query");
        assertThat(http.post(first.uri().resolve("/v1/encoded/sequence-proofs"), "application/octet-stream", forged)
                        .status())
                .isEqualTo(400);
    }

    @Test
    void aHiddenLedgerOnASharedPortIsReachedAlsoAfterThePortRestarts() throws InterruptedException {
        HttpPort port = keep(HttpPort.listen("127.0.0.1", 0).open());
        HttpGateway hidden = HttpGateway.on(port, "zuidhorn");
        open(Town.node(directory).service(hidden));
        URI address = hidden.uri();
        RemoteLedger client = signIn(address, MUNICIPALITY);
        BlockingQueue<FinalEvent<Grants.Given>> events = new LinkedBlockingQueue<>();
        client.subscribe(Grants.Given.class, ChainCursor.START, events::add);
        client.account(FAMILY).call(grant(1)).join();
        assertThat(events.take().event().note()).isEqualTo("1");

        node.close();
        port.close();
        CompletableFuture<CallOutcome<Long>> duringOutage =
                client.account(FAMILY).callForOutcome(grant(2));
        HttpPort restarted =
                keep(HttpPort.listen("127.0.0.1", address.getPort()).open());
        keep(Town.node(directory).service(HttpGateway.on(restarted, "zuidhorn")).open());

        assertThat(duringOutage.join().resultOrThrow()).isEqualTo(2);
        assertThat(events.take().receipt()).isEqualTo(duringOutage.join().receiptOrThrow());
    }

    @Test
    void aContractWithoutAPlainConstructorHasToBeRegistered() {
        Greeter greeter = new Greeter(new Greeter.Settings("Hello"));
        first.publicScope("");
        open(Town.node(directory, greeter));

        assertThatThrownBy(() -> connect(first.uri()).query(new Greeter.Greeting()))
                .hasMessageContaining("RemoteLedger.Builder.contract");
        assertThat(keep(builder(first.uri()).contract(greeter).connect())
                        .query(new Greeter.Greeting())
                        .join())
                .isEqualTo(5);
    }

    @Test
    void closingLeavesNoThreadAndNoConnection() throws Exception {
        openPublic();
        FaultyProxy silent = proxy(second);
        CountDownLatch arrived = new CountDownLatch(1);
        silent.on("head", request -> {
            arrived.countDown();
            request.hang();
        });
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        RemoteLedger client = connect(first.uri());
        RemoteLedger waiting = connect(silent.uri());
        CompletableFuture<Void> delivered = new CompletableFuture<>();
        client.subscribe(Grants.Given.class, ChainCursor.START, event -> delivered.complete(null));
        resultsOf(callInParallel(client, 0, 20));
        delivered.join();
        CompletableFuture<BlockRef> unanswered = waiting.latestBlock();
        arrived.await();
        refusalOf(RemoteLedger.builder(Hash.ZERO).gateways(List.of(first.uri()))::connect);
        client.close();
        waiting.close();

        assertThatThrownBy(unanswered::join).hasCauseInstanceOf(LedgerClosedException.class);
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread) && thread.getName().matches("(HttpClient|tallystick-client).*")) {
                thread.join(10_000);
                assertThat(thread.isAlive()).as(thread.getName()).isFalse();
            }
        }
        Awaitility.await()
                .until(() -> first.metrics().stream()
                        .filter(series -> series.family().endsWith("places"))
                        .allMatch(series -> series.value() == 0));
    }

    @Test
    void aPrivateCertificateHasToBeTrusted() throws Exception {
        Path file = directory.resolve("tls.p12");
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        keytool.addAll(
                List.of("-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -storepass secret".split(" ")));
        keytool.addAll(List.of("-keystore", file.toString()));
        Programs.run(new ProcessBuilder(keytool));
        first.tls(file, "secret".toCharArray());
        open(Town.node(directory));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(file.toFile(), "secret".toCharArray()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);

        RemoteLedger client =
                keep(builder(first.uri()).tls(context).signIn(MUNICIPALITY).connect());
        assertThat(client.account(FAMILY).call(grant(1)).join().value()).isOne();
        assertThat(refusalOf(builder(first.uri()).timeout(Duration.ofSeconds(4))::connect))
                .hasMessageContaining("RemoteLedger.Builder.tls");
    }
}
