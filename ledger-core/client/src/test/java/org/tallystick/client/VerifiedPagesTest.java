package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.KeyRange;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.IndexBackfill;
import org.tallystick.contract.Page;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.fixtures.Deliveries;
import org.tallystick.fixtures.Deliveries.Delivery;
import org.tallystick.fixtures.PagedParcels;
import org.tallystick.fixtures.Parcels;
import org.tallystick.fixtures.Town;

/** Pages of tables, indexes and stores through a client that verifies them. */
class VerifiedPagesTest extends RemoteFixture {
    private static final KeyRange DOWN_FROM_C =
            KeyRange.all().from("b").through("c").descending();

    private void openWith(int protocol, Deliveries... contracts) {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.protocol(protocol).contract(KeyValueContract.ID, 1), contracts));
        KeyValueStore stock = node.keyValueStore("stock").as(node.account(FAMILY));
        Stream.of("a", "b", "c", "d").map(key -> stock.put(key, "1")).toList().forEach(CompletableFuture::join);
    }

    @Test
    void theLongestPagesAreProven() {
        openWith(3, new Deliveries());
        for (int number = 0; number < 1_200; number += 200) {
            Town.call(node, new Deliveries.Plan(number, 200, ""));
        }
        RemoteLedger client = connect(first.uri());
        List<Long> numbers = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        do {
            var query = new Deliveries.Latest(Deliveries.FIRST_DAY.plusDays(8), cursor, StateMap.MAX_LIST);
            Page<Long, Delivery> page = client.query(query).join();
            assertThat(page).isEqualTo(node.query(query).join());
            page.entries().forEach(entry -> numbers.add(entry.key()));
            cursor = page.next();
        } while (cursor.isPresent());

        assertThat(numbers)
                .hasSize(1_080)
                .doesNotHaveDuplicates()
                .startsWith(1_198L, 1_188L)
                .endsWith(10L, 0L);
        assertThatThrownBy(client.query(new Deliveries.ByNumber(Optional.of("none"), 1))::join)
                .cause()
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("invalid-cursor"));
    }

    @Test
    void aRangeOfAStoreIsRefusedByNameUntilTheProtocolIsRaised() {
        openWith(2);
        List<LedgerClient> clients = List.of(
                node,
                connect(first.uri()),
                keep(builder(first.uri()).unverifiedReads().connect()));
        for (LedgerClient client : clients) {
            KeyValueStore stock = client.keyValueStore("stock");
            assertThat(keysOf(stock.list(KeyRange.all(), "b", 5))).containsExactly("c", "d");
            assertThatThrownBy(stock.list(DOWN_FROM_C, 5)::join).hasMessageContaining("tallystick propose protocol 3");
        }

        Town.decide(node, Release.protocol(3, 0));
        await().atMost(Duration.ofMinutes(1)).until(() -> node.parameters().protocol() == 3);

        for (LedgerClient client : clients) {
            KeyValueStore stock = client.keyValueStore("stock");
            assertThat(stock.list(DOWN_FROM_C, 1).join().next()).contains("c");
            assertThat(keysOf(stock.list(DOWN_FROM_C, "c", 5))).containsExactly("b");
            assertThat(keysOf(stock.list(KeyRange.all().before("c"), 5))).containsExactly("a", "b");
        }
    }

    @Test
    void theLongestPageOfAnUnfinishedIndexIsProvenOnceTheIndexIsUsable() {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.protocol(3), new Parcels.First())
                .contract(new PagedParcels()));
        Town.call(node, new Parcels.Load(0, 1_000, 0));
        Town.call(node, new Parcels.Load(1_000, IndexBackfill.MAX_UNINDEXED + 1, 0));
        Town.release(node, new PagedParcels());
        await().atMost(Duration.ofSeconds(20))
                .until(() -> !node.state().indexBuilds().join().isEmpty());
        Town.call(node, new BatchContract.FillIndex("parcels", "parcels", 1, 1_000));
        var query = new PagedParcels.ByDay(Optional.empty());

        RemoteLedger remote = connect(first.uri());
        assertThatThrownBy(remote.query(query)::join)
                .cause()
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("index-not-ready"));

        Town.call(node, new BatchContract.FillIndex("parcels", "parcels", 1, 1));
        remote.awaitPosition(node.positionToken().join()).join();
        Page<Long, Parcels.Parcel> page = remote.query(query).join();
        assertThat(page).isEqualTo(node.query(query).join());
        assertThat(page.entries()).hasSizeGreaterThan(700);
    }

    private static List<String> keysOf(CompletableFuture<KeyValueContract.Page> page) {
        return page.join().entries().stream().map(KeyValue::key).toList();
    }
}
