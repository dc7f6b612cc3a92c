package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AsOf;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Retention;
import org.tallystick.api.Subscription;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;

/** Reads, streams and proofs with gateways that fail, lag or lie. */
class RemoteFailoverTest extends RemoteFixture {
    private HttpGateway openAnother(UnaryOperator<Genesis.Builder> change) {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        keep(Town.node(directory.resolve("other"), change).service(gateway).open())
                .ready()
                .join();
        return gateway;
    }

    /** A proxy that has served the first request, so that a short timeout does not have to cover class loading. */
    private FaultyProxy warmProxy() throws IOException {
        FaultyProxy proxy = proxy(first);
        connect(proxy.uri()).query(new Grants.Find(0)).join();
        return proxy;
    }

    @Test
    void aLaggingGatewayNeverHidesAWrite() throws IOException {
        openPublic();
        HttpGateway lagging = openAnother(genesis -> genesis); // the same genesis, and no blocks
        FaultyProxy proxy = warmProxy();
        RemoteLedger client = connectWithTimeout(Duration.ofSeconds(3), proxy.uri());
        client.account(FAMILY).call(grant(1)).join();

        proxy.target = lagging.uri();
        assertThat(refusalOf(client.query(new Grants.Find(1))::join).isRetryable())
                .isTrue();
        proxy.once("query-proofs", request -> {
            request.forwardsMinHeight = false;
            request.pass();
            proxy.target = first.uri();
        });
        RemoteLedger patient = connect(second.uri(), proxy.uri());
        second.close();
        assertThat(patient.query(new Grants.Find(1)).join()).isPresent();
    }

    @Test
    void aHistoryOrAsOfReadThatOneGatewayCannotDecideGoesToTheOthers() {
        UnaryOperator<Genesis.Builder> withStores = genesis -> genesis.contract(KeyValueContract.ID, 1);
        node = keep(Town.node(directory.resolve("pruned"), withStores)
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS).withoutHistoricalState())
                .service(first.publicScope(""))
                .open());
        node.ready().join();
        Ledger other = keep(Town.node(directory.resolve("other"), withStores)
                .service(second.publicScope(""))
                .open());
        other.ready().join();
        for (LedgerClient ledger : List.of(node, other)) {
            KeyValueStore store = ledger.keyValueStore("prices").as(ledger.account(FAMILY));
            for (int i = 0; i < Retention.MIN_BLOCKS + 5; i++) {
                store.put("apple", Integer.toString(i)).join();
            }
        }
        AsOf pruned = AsOf.height(1);

        assertThatThrownBy(connect(first.uri()).keyValueStore("prices").get("apple", pruned)::join)
                .cause()
                .isInstanceOfSatisfying(
                        HistoryUnavailableException.class,
                        unavailable -> assertThat(unavailable.isNotFinalYet()).isFalse());
        RemoteLedger both = connect(first.uri(), second.uri());
        assertThat(both.keyValueStore("prices").get("apple", pruned).join().map(KeyValue::text))
                .contains("0");

        RemoteLedger onlyPruned = connect(first.uri());
        var apple = onlyPruned.keyValueStore("prices").historyQuery("apple").limit(HistoryQuery.MAX_LIMIT);
        assertThatThrownBy(onlyPruned.history(apple)::join).hasCauseInstanceOf(HistoryUnavailableException.class);
        assertThat(onlyPruned.history(apple.limit(5)).join().changes())
                .as("a page above the gap")
                .hasSize(5);
        assertThat(onlyPruned.history(apple.allowPartial()).join().isTruncated())
                .isTrue();
        assertThat(connect(first.uri(), second.uri()).history(apple).join().changes())
                .hasSize((int) Retention.MIN_BLOCKS + 5);
    }

    @Test
    void aGatewayOfAnotherLedgerIsNeverUsed() throws Exception {
        openPublic();
        HttpGateway foreign = openAnother(genesis -> genesis.contract(ContractRefs.of(new Pets())));
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());
        proxy.target = foreign.uri();

        assertThat(refusalOf(() -> connect(foreign.uri())).reason()).isEqualTo("WRONG_CHAIN");
        assertThat(refusalOf(client.query(new Grants.Find(1))::join).reason()).isEqualTo("WRONG_CHAIN");
        Subscription subscription = client.subscribe(Grants.Given.class, ChainCursor.START, event -> {});
        assertThat(refusalOf(subscription.ended()::join).reason()).isEqualTo("WRONG_CHAIN");
        assertThat(connect(foreign.uri(), first.uri())
                        .account(FAMILY)
                        .call(grant(1))
                        .join()
                        .value())
                .isOne();
    }

    @Test
    void aSilentOrEndlessResponseLeadsToTheNextGateway() throws IOException {
        openPublic();
        FaultyProxy proxy = warmProxy();
        RemoteLedger.Builder builder = builder(proxy.uri(), second.uri()).timeout(Duration.ofSeconds(6));

        proxy.on("head", request -> {
            request.exchange.sendResponseHeaders(200, 0);
            request.hang();
        });
        assertThat(keep(builder.connect()).latestBlock().join()).isEqualTo(node.head());
        proxy.on("head", request -> {
            request.exchange.sendResponseHeaders(200, 0);
            while (!Thread.currentThread().isInterrupted()) {
                request.exchange.getResponseBody().write(new byte[65_536]);
            }
        });
        assertThat(keep(builder.connect()).latestBlock().join()).isEqualTo(node.head());
        assertThat(refusalOf(connect(proxy.uri()).latestBlock()::join)).hasMessageContaining("exceeds");
    }

    @Test
    void retryAfterIsObeyed() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());
        proxy.once("head", request -> {
            request.header("retry-after", "2");
            request.respond(429, Bytes.utf8("{\"reason\":\"TOO_MANY_REQUESTS\"}"));
        });
        long startedAt = System.nanoTime();
        client.latestBlock().join();

        assertThat(Duration.ofNanos(System.nanoTime() - startedAt)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        assertThat(proxy.paths).containsExactly("ledger", "head", "head");
    }

    @Test
    void eventsArriveOnceAndInOrderOverStreamsThatBreakRepeatAndStop() throws Exception {
        openPublic();
        node.account(FAMILY)
                .callInOrder(range(0, 30).stream().map(RemoteFixture::grant).toList())
                .join();
        FaultyProxy proxy = proxy(first);
        AtomicInteger connections = new AtomicInteger();
        proxy.on(
                "receipts",
                request -> { // always from the start, and cut off in the middle of a line
                    String path = request.exchange.getRequestURI().getPath();
                    request.pass(path + "?from=0", 1_234L * connections.incrementAndGet());
                });
        BlockingQueue<Long> orders = new LinkedBlockingQueue<>();
        keep(connect(proxy.uri(), second.uri())
                .subscribe(
                        Grants.Given.class,
                        ChainCursor.START,
                        event -> orders.add(Long.valueOf(event.event().note()))));
        List<Long> received = new ArrayList<>();
        while (received.size() < 40) {
            received.add(orders.take());
            if (received.size() >= 30) {
                Town.call(node, grant(received.size()));
            }
            if (received.size() == 33) {
                first.close();
            }
        }

        assertThat(received).isEqualTo(range(0, 40));
        assertThat(connections).hasValueGreaterThan(1);
    }

    @Test
    void aStreamLeavesAGatewayThatHasNoNewBlocksOrAnotherHistory() throws Exception {
        openPublic();
        HttpGateway cutOff = openAnother(genesis -> genesis);
        Town.call(node, grant(1));
        ChainCursor afterFirst =
                ChainCursor.after(node.head().height(), node.head().hash());
        Town.call(node, grant(2));
        RemoteLedger.Builder builder = builder(cutOff.uri(), first.uri());
        AccountClient onOtherBranch = connect(cutOff.uri()).account(FAMILY);
        BlockingQueue<String> notes = new LinkedBlockingQueue<>();

        keep(builder.timeout(Duration.ofSeconds(3)).connect())
                .subscribe(
                        Grants.Given.class,
                        ChainCursor.startAt(2),
                        event -> notes.add(event.event().note()));
        assertThat(notes.take()).isEqualTo("2");
        onOtherBranch.callForOutcome(new Grants.Withdraw(1)).join();
        keep(builder.timeout(Duration.ofSeconds(90)).connect())
                .subscribe(
                        Grants.Given.class,
                        afterFirst,
                        event -> notes.add(event.event().note()));
        assertThat(notes.take()).isEqualTo("2");
    }

    @Test
    void aProofOfSomethingElseOfOldStateOrOfAnotherBranchIsRefused() throws Exception {
        openPublic();
        HttpGateway fork = openAnother(genesis -> genesis);
        resultsOf(callInParallel(connect(fork.uri()), 7, 8));
        resultsOf(callInParallel(connect(fork.uri()), 8, 9));
        Town.call(node, grant(1));
        ProofRequest ofValue = ProofRequest.value(TokenContract.ID, Bytes.utf8("key"));
        ProofResult old = node.prove(ofValue).join();
        Town.call(node, grant(2));
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());

        proxy.on("proofs", request -> request.forge(out -> WireCodec.write(old, out)));
        assertThat(refusalOf(client.proveAndVerify(ProofRequest.block(2))::join))
                .hasMessageContaining("another subject");
        assertThat(refusalOf(client.proveAndVerify(ofValue)::join)).hasMessageContaining("out of date");
        assertThat(connect(proxy.uri(), second.uri())
                        .proveAndVerify(ofValue)
                        .join()
                        .subject())
                .isEqualTo(node.head().hash());

        proxy.on("proofs", FaultyProxy.ProxiedRequest::pass);
        client.proveAndVerify(ProofRequest.block(1)).join();
        RemoteLedger restarted =
                keep(builder(fork.uri()).checkpoint(client.checkpoint()).connect());
        assertThat(refusalOf(restarted.proveAndVerify(ProofRequest.block(2))::join))
                .hasMessageContaining("CONTRADICTION");
    }
}
