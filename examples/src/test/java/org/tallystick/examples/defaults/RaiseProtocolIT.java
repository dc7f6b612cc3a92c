package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.examples.defaults.MemberNode.PATIENCE;
import static org.tallystick.examples.defaults.MemberNode.idOf;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.KeyValueStore;
import org.tallystick.client.RemoteLedger;
import org.tallystick.crypto.PrivateKey;

/** One command raises a running ledger from protocol 1 to 3. Its SQL projection and its connected clients continue. */
@Tag("smoke")
@Timeout(300)
class RaiseProtocolIT {
    private final PrivateKey writer = MemberNode.newKey();
    private final List<String> streamed = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void theProjectionAndARemoteClientContinueAndUseTheNewCalls() {
        try (MemberNode node = openWithProtocol1();
                RemoteLedger remote = node.remote(writer)) {
            KeyValueStore prices = remote.keyValueStore("prices").as(remote.account(writer));
            EventSubscription subscription = prices.subscribe(
                    "", ChainCursor.START, change -> streamed.add(change.event().key()));
            JsonClient http = node.http(writer);
            node.cli("kv open prices");
            prices.put("before", "1").join();
            awaitRows(http, "entries", "before");
            assertThatThrownBy(() -> prices.acceptOwner(node.account()).join()).hasMessageContaining("protocol 3");

            node.cli("propose protocol 3");
            node.awaitEpoch(1);

            assertThat(node.ledger().config().parameters().protocol()).isEqualTo(3);
            prices.put("after", "2").join();
            node.cli("kv open rates");
            KeyValueStore rates = remote.keyValueStore("rates").as(remote.account(writer));
            assertThatThrownBy(rates.put("vat", "21")::join)
                    .hasMessageContainingAll("OwnerNotAccepted", node.account().toString());
            rates.acceptOwner(node.account()).join();
            rates.put("vat", "21").join();

            assertThat(rates.ownedBy(node.account()).prove("vat").join().verify(remote.lightClient()))
                    .isPresent();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(streamed).containsExactly("before", "after"));
            subscription.close();
            awaitRows(http, "entries", "before", "after", "vat");
            awaitRows(http, "KeyChanged", "before", "after", "vat");
            awaitRows(http, "acceptedOwners", "rates", idOf(writer).toString());
            node.cli("log open orders");
            http.call(
                            "log",
                            "AcceptOwner",
                            Map.of("log", "orders", "owner", node.account().toString()))
                    .succeeded();
            node.cli("status --wait");
        }
    }

    private MemberNode openWithProtocol1() {
        return MemberNode.open(
                directory.resolve("assen"),
                node -> node.genesis(genesis -> genesis.protocol(1))
                        .setting("projection", "true")
                        .setting("gateway.readers", idOf(writer).toString()));
    }

    /** The gateway reads these rows from the SQL tables. */
    private static void awaitRows(JsonClient http, String table, String... values) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                http.get("contracts/kv/rows/" + table).ok().toString())
                        .contains(values));
    }
}
