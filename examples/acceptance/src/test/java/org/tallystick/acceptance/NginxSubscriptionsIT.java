package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;

/** The remote Java client subscribes through a real nginx, which buffers streams or loses its gateway. */
@Timeout(300)
class NginxSubscriptionsIT {
    private static final String SERVER = """
        server {
            listen 127.0.0.1:%d;
            location /defaults/ { proxy_pass http://127.0.0.1:%2$d/; }
            location /buffering/ { proxy_pass http://127.0.0.1:%2$d/; proxy_ignore_headers X-Accel-Buffering; }
        }
        """;

    @TempDir
    private Path directory;

    private final List<Long> entries = new CopyOnWriteArrayList<>();
    private final List<Long> keys = new CopyOnWriteArrayList<>();
    private int gatewayPort;
    private URI proxy;
    private Ledger node;
    private HttpGateway gateway;
    private Nginx nginx;

    @BeforeEach
    void open() throws Exception {
        gatewayPort = Nginx.freePort();
        proxy = URI.create("http://127.0.0.1:" + Nginx.freePort());
        node = Town.node(
                        directory,
                        genesis -> genesis.contract(KeyValueContract.ID, 1).contract(LogContract.ID, 1))
                .open();
        node.ready().join();
        startGateway();
        nginx = new Nginx(directory.resolve("nginx"), SERVER.formatted(proxy.getPort(), gatewayPort));
    }

    private void startGateway() {
        gateway = HttpGateway.listen("127.0.0.1", gatewayPort)
                .limits(new GatewayLimits(1_000, 100_000, Duration.ofSeconds(30)))
                .publicScope("");
        gateway.start(node);
    }

    @AfterEach
    void close() {
        nginx.close();
        gateway.close();
        node.close();
    }

    private RemoteLedger.Builder client(String location) {
        return RemoteLedger.builder(node.chainId()).gateways(proxy + location);
    }

    private void write(long from, long to) {
        AccountClient account = node.account(Town.MUNICIPALITY);
        LongStream.range(from, to)
                .mapToObj(number -> CompletableFuture.allOf(
                        node.log("audit").as(account).append("x"),
                        node.keyValueStore("prices").as(account).put(Long.toString(number), "x")))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private Subscription subscribeToKeys(RemoteLedger client) {
        return client.keyValueStore("prices")
                .subscribe(
                        "",
                        ChainCursor.START,
                        change -> keys.add(Long.valueOf(change.event().key())));
    }

    private void awaitDelivery(long count, Subscription... subscriptions) {
        await().atMost(Duration.ofMinutes(1))
                .failFast(() -> List.of(subscriptions)
                        .forEach(subscription -> subscription.ended().getNow(null)))
                .until(() -> entries.size() >= count && keys.size() >= count);
        assertThat(entries)
                .isEqualTo(LongStream.range(0, count).boxed().toList())
                .isEqualTo(keys);
    }

    /** The first writes fill nginx's buffers, so the stream starts, and stalls only at its end. */
    @ParameterizedTest
    @ValueSource(strings = {"/defaults", "/buffering"})
    void earlierAndLaterWritesAreDelivered(String location) {
        write(0, 300);
        try (RemoteLedger client = client(location).connect()) {
            Subscription toLog = client.log("audit").subscribe(0, entry -> entries.add(entry.index()));
            Subscription toKeys = subscribeToKeys(client);

            for (int count = 300; count < 303; count++) {
                awaitDelivery(count, toLog, toKeys);
                write(count, count + 1);
            }
            awaitDelivery(303, toLog, toKeys);
        }
    }

    @Test
    void subscriptionsContinueAfterTheirGatewayWasDownForTwoTimeouts() {
        write(0, 1_400);
        try (RemoteLedger client =
                client("/defaults").timeout(Duration.ofSeconds(6)).connect()) {
            CompletableFuture<Void> outage = new CompletableFuture<>();
            Subscription toKeys = subscribeToKeys(client);
            Subscription toLog = client.log("audit").subscribe(0, entry -> {
                if (entry.index() == 0) {
                    gateway.close();
                    outage.complete(null);
                }
                entries.add(entry.index());
            });
            CompletableFuture.anyOf(outage, toLog.ended()).join();

            write(1_400, 1_500);
            for (int timeouts = 0; timeouts < 2; timeouts++) {
                assertThat(client.latestBlock()).failsWithin(Duration.ofMinutes(1));
            }
            startGateway();

            awaitDelivery(1_500, toLog, toKeys);
        }
    }
}
