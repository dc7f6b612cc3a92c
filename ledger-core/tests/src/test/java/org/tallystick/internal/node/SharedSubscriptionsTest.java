package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.KeyValueContract.KeyChanged;
import org.tallystick.support.internal.StoreListener;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** Subscriptions at one position share their reads, and stay independent. */
@Timeout(120)
class SharedSubscriptionsTest {
    private final Ledger ledger =
            new SoloLedger().contract(new KeyValueContract()).open();
    private final KeyValueStore store = ledger.keyValueStore("config").as(ledger.account(MockSigner.numbered(1)));

    @AfterEach
    void close() {
        ledger.close();
    }

    private ChainCursor end() {
        return ChainCursor.after(ledger.head());
    }

    private static Consumer<FinalEvent<KeyChanged>> addingKeysTo(List<String> keys) {
        return change -> keys.add(change.event().key());
    }

    private void putAll(List<String> keys) {
        keys.stream().map(key -> store.put(key, "value")).toList().forEach(CompletableFuture::join);
    }

    @Test
    void aBlockIsReadOnceForAllWhoWaitForIt() {
        List<FinalBlock> heard = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 100; i++) {
            ledger.chain().subscribe(end(), heard::add);
        }

        store.put("key", "value").join();

        await().until(() -> heard.size() == 100);
        assertThat(heard).allSatisfy(block -> assertThat(block).isSameAs(heard.get(0)));
    }

    @Test
    void aQuietListenerIsNotCalledButItsPositionAdvances() {
        List<String> heard = new CopyOnWriteArrayList<>();
        List<EventSubscription> quiet = List.of(
                ledger.subscribe(KeyChanged.class, end(), new StoreListener<>("other", "", addingKeysTo(heard))),
                ledger.subscribe(KeyChanged.class, end(), new StoreListener<>("conf", "", addingKeysTo(heard))),
                ledger.subscribe(KeyChanged.class, end(), new StoreListener<>("config", "ab", addingKeysTo(heard))));

        putAll(List.of("a", "aa", "ac", "b"));

        await().untilAsserted(() ->
                assertThat(quiet).extracting(EventSubscription::position).containsOnly(end()));
        assertThat(heard).isEmpty();
    }

    @Test
    void watchesThatStartDuringWritesGetTheirChangesOnceAndInOrder() {
        List<String> keys =
                IntStream.range(0, 2_000).mapToObj(i -> "" + i * 7_919 % 1_000).toList();
        List<List<String>> heard = new ArrayList<>();
        List<EventSubscription> watches = new ArrayList<>();

        for (int i = 0; i < 40; i++) {
            heard.add(new CopyOnWriteArrayList<>());
            watches.add(store.subscribe("" + i, ChainCursor.START, addingKeysTo(heard.get(i))));
            putAll(keys.subList(50 * i, 50 * (i + 1)));
        }

        await().untilAsserted(() ->
                assertThat(watches).extracting(EventSubscription::position).containsOnly(end()));
        for (int i = 0; i < 40; i++) {
            String prefix = "" + i;
            assertThat(heard.get(i))
                    .isEqualTo(
                            keys.stream().filter(key -> key.startsWith(prefix)).toList());
        }
    }

    @Test
    void aBlockedClosedOrFailedListenerAffectsOnlyItself() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        List<String> slow = new CopyOnWriteArrayList<>();
        List<String> closed = new CopyOnWriteArrayList<>();
        List<String> prompt = new CopyOnWriteArrayList<>();
        ChainCursor start = end();
        EventSubscription blocked =
                store.subscribe("", start, addingKeysTo(slow).andThen(change -> release.join()));
        store.subscribe("", start, addingKeysTo(closed)).close();
        store.subscribe("", start, change -> {
            throw new IllegalStateException("a bug");
        });
        store.subscribe("", start, addingKeysTo(prompt));

        store.put("a", "value").join();
        store.put("b", "value").join();

        await().untilAsserted(() -> assertThat(prompt).containsExactly("a", "b"));
        assertThat(blocked.position()).isEqualTo(start);
        release.complete(null);
        await().untilAsserted(() -> assertThat(slow).containsExactly("a", "b"));
        assertThat(closed).isEmpty();
    }
}
