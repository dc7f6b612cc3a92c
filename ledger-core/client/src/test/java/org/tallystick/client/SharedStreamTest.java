package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.Retention;
import org.tallystick.api.Subscription;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class SharedStreamTest extends RemoteFixture {
    private static final String KILOBYTE = "x".repeat(1_000);

    private KeyValueStore prices;
    private FaultyProxy proxy;

    /** A subscription, and the keys of the changes that it has received. */
    private record Watch(EventSubscription subscription, List<String> keys) {}

    /** The node prunes only on request: on a busy machine, a subscription can fall behind by any number of blocks. */
    @BeforeEach
    void openNode() throws IOException {
        first.publicScope("");
        second.publicScope("");
        open(Town.node(
                directory, genesis -> genesis.contract(KeyValueContract.ID, 1).contract(LogContract.ID, 1)));
        prices = node.keyValueStore("prices").as(node.account(MUNICIPALITY));
        prices.put("start", "0").join();
        proxy = proxy(first);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(90)).until(condition);
    }

    private ChainCursor head() {
        return ChainCursor.after(node.head());
    }

    private static Watch watch(RemoteLedger client, String prefix, ChainCursor from) {
        List<String> keys = Collections.synchronizedList(new ArrayList<>());
        return new Watch(
                client.keyValueStore("prices")
                        .subscribe(
                                prefix, from, change -> keys.add(change.event().key())),
                keys);
    }

    private void awaitHead(List<Watch> watches) {
        ChainCursor head = head();
        Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .failFast(() ->
                        watches.forEach(watch -> watch.subscription().ended().getNow(null)))
                .untilAsserted(() -> assertThat(watches)
                        .map(watch -> watch.subscription().position())
                        .filteredOn(position -> position.isBefore(head))
                        .as("positions before %s", head)
                        .isEmpty());
    }

    private static List<String> keys(String prefix, int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> prefix + number).toList();
    }

    private static void putAll(KeyValueStore store, List<String> keys, String value) {
        keys.stream().map(key -> store.put(key, value)).toList().forEach(CompletableFuture::join);
    }

    @Test
    void aThousandWatchesShareAStreamThatOmitsOtherStoresAndKeys() {
        int count = 1_000;
        RemoteLedger client = connect(proxy.uri());
        List<Watch> watches = keys("", 0, count).stream()
                .map(key -> watch(client, key + "/", head()))
                .toList();
        prices.put("start", "1").join();
        awaitHead(watches);

        long before = proxy.bytesPassed.get();
        KeyValueStore other = node.keyValueStore("other").as(node.account(MUNICIPALITY));
        for (int i = 0; i < 100; i++) {
            other.put(i + "/a", KILOBYTE).join();
        }
        putAll(prices, keys("unwatched", 0, 100), KILOBYTE);
        awaitHead(watches);
        assertThat(proxy.bytesPassed.get() - before).isLessThan(20_000);

        KeyValueStore remote = client.keyValueStore("prices").as(client.account(MUNICIPALITY));
        putAll(remote, keys("", 0, count).stream().map(key -> key + "/a").toList(), "1");
        assertThat(remote.get("7/a").join()).isPresent();
        awaitHead(watches);
        for (int i = 0; i < count; i++) {
            assertThat(watches.get(i).keys()).containsExactly(i + "/a");
        }
    }

    @Test
    void subscriptionsToLogsShareAStream() {
        RemoteLedger client = connect(first.uri());
        List<String> received = new CopyOnWriteArrayList<>();
        List<String> names = keys("log", 0, 150); // more than a client's quota of streams
        names.forEach(name -> client.log(name).subscribe(0, entry -> received.add(name)));

        for (int round = 1; round <= 2; round++) {
            names.stream()
                    .map(name -> node.log(name).as(node.account(MUNICIPALITY)).append("entry"))
                    .toList()
                    .forEach(CompletableFuture::join);
            int expected = round * names.size();
            await(() -> received.size() == expected);
        }
        assertThat(received).hasSameElementsAs(names);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moreLogSubscriptionsThanThreadsReceiveEveryEntry(boolean isRemote) {
        LedgerClient client = isRemote ? connect(first.uri()) : node;
        AppendOnlyLog log = node.log("audit").as(node.account(MUNICIPALITY));
        int count = SystemRuntime.MAX_BLOCKED + 100;
        List<List<String>> received = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<String> own = new CopyOnWriteArrayList<>();
            received.add(own);
            client.log("audit").subscribe(0, entry -> own.add(entry.text()));
        }

        List<String> texts = new ArrayList<>();
        for (String text : keys("entry", 0, 2)) {
            texts.add(text);
            log.append(text).join();
            assertThat(client.latestBlock()).succeedsWithin(Duration.ofSeconds(90));
            await(() -> received.stream().allMatch(texts::equals));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listenersThatBlockEveryThreadDelayNoRead(boolean isRemote) {
        LedgerClient client = isRemote ? connect(first.uri()) : node;
        node.log("audit").as(node.account(MUNICIPALITY)).append("entry").join();
        CompletableFuture<Void> released = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        Runnable blocking = () -> {
            calls.incrementAndGet();
            released.join();
        };
        try {
            for (int i = 0; i < SystemRuntime.MAX_BLOCKED / 2; i++) {
                client.log("audit").subscribe(0, entry -> blocking.run());
                client.keyValueStore("prices").subscribe("", ChainCursor.START, change -> blocking.run());
            }
            await(() -> calls.get() == SystemRuntime.MAX_BLOCKED);

            assertThat(client.log("audit").size())
                    .succeedsWithin(Duration.ofSeconds(90))
                    .isEqualTo(1L);
        } finally {
            released.complete(null);
        }
    }

    /** Each response has a part of the history, and brings a newcomer. A short history is served by the live stream. */
    @ParameterizedTest
    @ValueSource(ints = {20, 60})
    void newcomersAtAnEarlierPositionStarveNobody(int blocks) {
        ChainCursor start = head();
        List<String> keys = keys("k", 0, blocks);
        keys.forEach(key -> prices.put(key, "x".repeat(200)).join());
        RemoteLedger client = connect(proxy.uri());
        List<Watch> newcomers = new CopyOnWriteArrayList<>();
        proxy.on("receipts", request -> {
            newcomers.add(watch(client, "k", start));
            request.pass(request.exchange.getRequestURI().toString(), 4_000);
        });

        Watch earliest = watch(client, "k", start);

        awaitHead(List.of(earliest));
        awaitHead(List.of(newcomers.get(0)));
        assertThat(earliest.keys()).isEqualTo(keys);
        assertThat(newcomers.get(0).keys()).isEqualTo(keys);
    }

    @Test
    void aBlockedListenerDelaysNoOtherCausesNoTrafficAndMissesNothing() {
        RemoteLedger client = connect(proxy.uri());
        CompletableFuture<Void> released = new CompletableFuture<>();
        List<String> slow = Collections.synchronizedList(new ArrayList<>());
        ChainCursor start = head();
        EventSubscription blocked = client.keyValueStore("prices").subscribe("big", start, change -> {
            released.join();
            slow.add(change.event().key());
        });
        Watch all = watch(client, "big", start);
        Watch quiet = watch(client, "quiet", start);

        putAll(prices, keys("big", 0, 3_000), KILOBYTE);
        awaitHead(List.of(all));
        all.subscription().close();
        Watch later = watch(client, "quiet", head()); // its stream is opened without the closed subscription
        prices.put("quiet1", "1").join();
        awaitHead(List.of(quiet, later));
        long before = proxy.bytesPassed.get();
        putAll(prices, keys("big", 3_000, 3_500), KILOBYTE);
        prices.put("quiet2", "2").join();
        awaitHead(List.of(quiet));

        assertThat(proxy.bytesPassed.get() - before)
                .as("the blocked listener's queue is full")
                .isLessThan(20_000);
        assertThat(all.keys()).isEqualTo(keys("big", 0, 3_000));
        assertThat(quiet.keys()).containsExactly("quiet1", "quiet2");
        assertThat(blocked.position()).isEqualTo(start);
        released.complete(null);
        awaitHead(List.of(new Watch(blocked, slow)));
        assertThat(slow).isEqualTo(keys("big", 0, 3_500));
    }

    @Test
    void watchesFromDifferentPositionsMissAndRepeatNothingAcrossAFailover() {
        List<ChainCursor> positions = new ArrayList<>();
        for (String key : keys("k", 0, 150)) {
            positions.add(head());
            prices.put(key, "1").join();
        }
        proxy.on(
                "receipts",
                request -> request.pass(request.exchange.getRequestURI().toString(), 9_999));
        RemoteLedger client = connect(proxy.uri(), second.uri());
        List<Watch> watches = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            watches.add(watch(client, "k", positions.get(i)));
            prices.put("k" + (150 + i), "1").join();
            if (i == 100) {
                await(() -> !watches.get(0).keys().isEmpty());
                first.close();
            }
        }

        awaitHead(watches);
        for (int i = 0; i < 150; i++) {
            assertThat(watches.get(i).keys()).isEqualTo(keys("k", i, 300));
        }
    }

    @Test
    void aBadPositionOrListenerEndsOnlyItsOwnSubscription() {
        ChainCursor pruned = head();
        keys("old", 0, 300).forEach(key -> prices.put(key, "1").join());
        node.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();
        ChainCursor start = head();
        keys("k", 0, 5).forEach(key -> prices.put(key, "1").join());
        RemoteLedger client = connect(first.uri(), second.uri());

        Watch good = watch(client, "k", start);
        Watch tooOld = watch(client, "k", pruned);
        Watch divergedAtStart = watch(client, "k", ChainCursor.after(start.height(), Hash.ZERO));
        Watch divergedLater = watch(client, "k", ChainCursor.after(start.height() + 2, Hash.ZERO));
        Watch ahead = watch(client, "k", ChainCursor.after(1_000_000, Hash.ZERO));
        EventSubscription failing = client.keyValueStore("prices").subscribe("k", start, change -> {
            throw new IllegalStateException("for the test");
        });

        assertThatThrownBy(tooOld.subscription().ended()::join).hasCauseInstanceOf(BlocksPrunedException.class);
        assertThatThrownBy(failing.ended()::join).hasCauseInstanceOf(IllegalStateException.class);
        for (Watch diverged : List.of(divergedAtStart, divergedLater)) {
            assertThatThrownBy(diverged.subscription().ended()::join)
                    .hasCauseInstanceOf(HistoryMismatchException.class);
        }
        prices.put("k5", "1").join();
        awaitHead(List.of(good));
        assertThat(good.keys()).isEqualTo(keys("k", 0, 6));
        assertThat(List.of(tooOld, divergedAtStart, divergedLater, ahead))
                .allMatch(watch -> watch.keys().isEmpty());
    }

    @Test
    void aLogSubscriptionContinuesAfterPruningHasOvertakenItsStream() {
        AppendOnlyLog log = node.log("audit").as(node.account(MUNICIPALITY));
        CompletableFuture<Void> pruned = new CompletableFuture<>();
        proxy.on("receipts", request -> {
            pruned.get();
            request.pass();
        });
        List<String> texts = keys("entry", 0, 301);
        List<String> received = new CopyOnWriteArrayList<>();
        log.append(texts.get(0)).join();
        Subscription subscription = connect(proxy.uri()).log("audit").subscribe(0, entry -> received.add(entry.text()));
        await(() -> !received.isEmpty());

        texts.subList(1, 300).forEach(text -> log.append(text).join());
        node.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();
        pruned.complete(null);
        await(() -> received.size() == 300 || subscription.ended().isDone());
        log.append(texts.get(300)).join();
        await(() -> received.size() == 301 || subscription.ended().isDone());

        assertThat(subscription.ended()).isNotDone();
        assertThat(received).isEqualTo(texts);
    }

    @ParameterizedTest
    @CsvSource({"429, TOO_MANY_REQUESTS", "503, BUSY"})
    void anExhaustedQuotaOfStreamsDelaysNoOtherRequest(int status, String reason) {
        RemoteLedger client = connect(proxy.uri());
        proxy.on("receipts", request -> {
            request.header("retry-after", "60");
            request.respond(status, Bytes.utf8("{\"reason\":\"" + reason + "\"}"));
        });
        Watch limited = watch(client, "", head());
        await(() -> proxy.paths.contains("receipts/kv/KeyChanged"));

        for (long order = 0; order < 3; order++) {
            assertThat(client.account(Town.FAMILY).call(grant(order))).succeedsWithin(Duration.ofSeconds(45));
            assertThat(client.latestBlock()).succeedsWithin(Duration.ofSeconds(45));
        }
        assertThat(limited.subscription().ended()).isNotDone();
        assertThat(proxy.paths).containsOnlyOnce("receipts/kv/KeyChanged");
    }
}
