package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Subscription;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;

/** Subscriptions whose gateway is down for longer than the client's timeout, or is behind a proxy that buffers. */
class SubscriptionOutageTest extends RemoteFixture {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final List<Long> received = new CopyOnWriteArrayList<>();
    private AppendOnlyLog audit;
    private KeyValueStore prices;
    private FaultyProxy proxy;

    @BeforeEach
    void openNode() throws IOException {
        first.publicScope("");
        open(Town.node(
                directory, genesis -> genesis.contract(KeyValueContract.ID, 1).contract(LogContract.ID, 1)));
        audit = node.log("audit").as(node.account(MUNICIPALITY));
        prices = node.keyValueStore("prices").as(node.account(MUNICIPALITY));
        proxy = proxy(first);
    }

    private void append(long from, long to) {
        range(from, to).stream().map(index -> audit.append("x")).toList().forEach(CompletableFuture::join);
    }

    private void fail(String path, int status) {
        proxy.on(path, request -> request.respond(status, Bytes.utf8("<h1>No backend</h1>")));
    }

    /** Ends the outage of a path once a read that began during it has failed. */
    private void recoverAfterFailedRead(String path, RemoteLedger client) {
        assertThatThrownBy(client.log("audit").size()::join).hasCauseInstanceOf(GatewayException.class);
        assertThatThrownBy(client.log("audit").size()::join).hasCauseInstanceOf(GatewayException.class);
        proxy.on(path, FaultyProxy.ProxiedRequest::pass);
    }

    private void awaitReceived(Subscription subscription, long count) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .failFast(() -> subscription.ended().getNow(null))
                .until(() -> received.size() >= count);
        assertThat(received).isEqualTo(range(0, count));
    }

    /** A proxy without a backend responds with 502, or with 404 if it has dropped the route. */
    @ParameterizedTest
    @ValueSource(ints = {502, 404})
    void aLogSubscriptionOutlastsAnOutageWhileItCatchesUp(int status) {
        int count = StoreRecords.MAX_PAGE_SIZE + 10;
        append(0, count);
        RemoteLedger client = connectWithTimeout(TIMEOUT, proxy.uri());
        CompletableFuture<Void> outage = new CompletableFuture<>();

        Subscription subscription = client.log("audit").subscribe(0, entry -> {
            if (entry.index() == 0) {
                fail("", status);
                outage.complete(null);
            }
            received.add(entry.index());
        });
        CompletableFuture.anyOf(outage, subscription.ended()).join();
        append(count, count + 5);
        recoverAfterFailedRead("", client);

        awaitReceived(subscription, count + 5);
    }

    @Test
    void aLogSubscriptionStartsAfterAnOutage() {
        append(0, 2);
        RemoteLedger client = connectWithTimeout(TIMEOUT, proxy.uri());
        fail("", 503);

        Subscription subscription = client.log("audit").subscribe(0, entry -> received.add(entry.index()));
        recoverAfterFailedRead("", client);
        append(2, 3);

        awaitReceived(subscription, 3);
    }

    @Test
    void aKeySubscriptionOutlastsAnOutageWhileItChecksTheOwner() {
        prices.put("0", "x").join();
        RemoteLedger client = connectWithTimeout(TIMEOUT, proxy.uri());
        CompletableFuture<Void> outage = new CompletableFuture<>();
        proxy.on("receipts", FaultyProxy.ProxiedRequest::pass);
        proxy.on("", request -> {
            outage.complete(null);
            request.respond(502, Bytes.utf8("down"));
        });

        Subscription subscription = subscribeTo(client.keyValueStore("prices").ownedBy(Town.id(MUNICIPALITY)));
        outage.join();
        recoverAfterFailedRead("", client);

        awaitReceived(subscription, 1);
    }

    private Subscription subscribeTo(KeyValueStore store) {
        return store.subscribe(
                "",
                ChainCursor.START,
                change -> received.add(Long.valueOf(change.event().key())));
    }

    @Test
    void aRefusalStillEndsALogSubscription() {
        RemoteLedger client = connect(proxy.uri());
        fail("", 403);

        assertThatThrownBy(client.log("audit").subscribe(0, entry -> {}).ended()::join)
                .hasMessageContaining("HTTP_403");
    }

    @Test
    void closingTheClientEndsASubscriptionThatWaitsForAGateway() {
        RemoteLedger client = connect(proxy.uri());
        AtomicInteger attempts = new AtomicInteger();
        proxy.on("", request -> {
            attempts.incrementAndGet();
            request.respond(404, Bytes.utf8("no route"));
        });
        Subscription subscription = client.log("audit").subscribe(0, entry -> {});
        Awaitility.await().until(() -> attempts.get() > 1);

        client.close();

        assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(LedgerClosedException.class);
    }

    /** The first changes are in blocks that take several chunks, which a response must not end between. */
    @Test
    void aSubscriptionPollsBehindAProxyThatBuffersWholeResponses() {
        range(0, 600).stream()
                .map(key -> prices.put(key.toString(), "x".repeat(900)))
                .toList()
                .forEach(CompletableFuture::join);
        proxy.on("", FaultyProxy.ProxiedRequest::passBuffered);

        Subscription subscription = subscribeTo(
                connectWithTimeout(Duration.ofSeconds(10), proxy.uri()).keyValueStore("prices"));

        awaitReceived(subscription, 600);
        prices.put("600", "x").join();
        awaitReceived(subscription, 601);
    }
}
