package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.spi.transport.Topic;

class ItemCacheTest {
    private static final int SALT = 0x5bd1e995;

    private final ItemCache cache = new ItemCache(100, 1_000, 70, SALT, new ByteBudget(1 << 20).share());

    @Test
    @Tag("slow")
    void theLatestItemsAreRememberedAndNoOthers() {
        Random random = new Random(7);
        Map<Hash, Long> latest = new LinkedHashMap<>();
        for (int i = 0; i < 5_000; i++) {
            Hash id = TransportTestBase.item(random.nextInt(300));
            latest.putIfAbsent(id, cache.findOrAdd(id));
            if (latest.size() > 100) {
                latest.remove(latest.keySet().iterator().next());
            }
            for (int number = 0; number < 300; number++) {
                Hash itemId = TransportTestBase.item(number);
                assertThat(cache.find(itemId)).isEqualTo(latest.getOrDefault(itemId, ItemCache.ABSENT));
            }
        }
    }

    @Test
    void entriesSurviveWhileCapacityIsAdded() {
        ItemCache large = new ItemCache(5_000, 1_000, 70, SALT, new ByteBudget(1 << 20).share());
        for (int i = 0; i < 12_000; i++) {
            large.setKnown(large.findOrAdd(TransportTestBase.item(i)), i % 70);
            if (i % 997 == 0 || i == 11_999) {
                for (int number = 0; number <= i; number++) {
                    long item = large.find(TransportTestBase.item(number));
                    assertThat(item).isEqualTo(number <= i - 5_000 ? ItemCache.ABSENT : number);
                    assertThat(item == ItemCache.ABSENT || large.isKnown(item, number % 70))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void itemsInOneBucketAreToldApart() {
        Hash[] ids =
                IntStream.range(0, 250).mapToObj(i -> Hash.ofWords(5, i, 0, 0)).toArray(Hash[]::new);
        for (Hash id : ids) {
            cache.findOrAdd(id);
        }
        for (int i = 0; i < ids.length; i++) {
            assertThat(cache.find(ids[i])).isEqualTo(i < 150 ? ItemCache.ABSENT : i);
        }
    }

    @Test
    void whoHasAnItemIsForgottenWithThePeerAndWithTheItem() {
        long item = cache.findOrAdd(TransportTestBase.item(1));
        cache.setKnown(item, 3);
        cache.setKnown(item, 67);
        assertThat(cache.isKnown(item, 3)).isTrue();
        assertThat(cache.isKnown(item, 67)).isTrue();
        assertThat(cache.isKnown(item, 4)).isFalse();
        cache.clearPeer(3);
        assertThat(cache.isKnown(item, 3)).isFalse();
        assertThat(cache.isKnown(item, 67)).isTrue();

        IntStream.range(2, 102).forEach(i -> cache.findOrAdd(TransportTestBase.item(i)));
        assertThat(cache.find(TransportTestBase.item(1))).isEqualTo(ItemCache.ABSENT);
        assertThat(cache.isKnown(cache.find(TransportTestBase.item(101)), 67)).isFalse();
    }

    @Test
    void ofPeersAboveTheirNumberNothingIsKnown() {
        long item = cache.findOrAdd(TransportTestBase.item(1));
        cache.setKnown(item, 128);
        assertThat(cache.isKnown(item, 128)).isFalse();
    }

    @Test
    void anItemIsPublishedOnceWhileItIsRemembered() {
        assertThat(cache.publish(cache.findOrAdd(TransportTestBase.item(1)))).isTrue();
        assertThat(cache.publish(cache.findOrAdd(TransportTestBase.item(1)))).isFalse();
        IntStream.range(2, 102).forEach(i -> cache.findOrAdd(TransportTestBase.item(i)));
        assertThat(cache.publish(cache.findOrAdd(TransportTestBase.item(1)))).isTrue();
    }

    @Test
    void theNewestFrameIsKeptWhateverItsSize() {
        for (int size : new int[] {100, 100, 5_000}) {
            store(size, size);
        }
        assertThat(cache.frame(TransportTestBase.item(100))).isNull();
        assertThat(cache.frame(TransportTestBase.item(5_000))).isNotNull();
        store(1, 100);
        assertThat(cache.frame(TransportTestBase.item(5_000))).isNull();
        assertThat(cache.frame(TransportTestBase.item(1))).isNotNull();
    }

    @Test
    void aSmallShareKeepsFewerIdsAndItemsAndIsGivenBack() {
        ByteBudget budget = new ByteBudget(40_000);
        ByteBudget.Share neighbour = budget.share();
        ItemCache modest = new ItemCache(65_536, 1 << 20, 64, SALT, budget.share());
        for (int i = 0; i < 1_000; i++) {
            Hash id = TransportTestBase.item(i);
            modest.findOrAdd(id);
            modest.store(id, Frames.item(Topic.TRANSACTIONS, id, new byte[100]));
        }
        assertThat(modest.find(TransportTestBase.item(0))).isEqualTo(ItemCache.ABSENT);
        assertThat(modest.frame(TransportTestBase.item(990))).isNotNull();
        assertThat(neighbour.allowance()).isGreaterThanOrEqualTo(20_000);
        modest.close();
        assertThat(neighbour.allowance()).isEqualTo(40_000);
    }

    @Test
    void aCacheThatStartedWhileMemoryWasShortGrowsLater() {
        ByteBudget budget = new ByteBudget(1 << 20);
        ByteBudget.Share neighbour = budget.share();
        neighbour.forceAcquire(1 << 20);
        ItemCache late = new ItemCache(65_536, 1 << 20, 64, SALT, budget.share());
        IntStream.range(0, 100).forEach(i -> late.findOrAdd(TransportTestBase.item(i)));
        late.setKnown(late.find(TransportTestBase.item(99)), 3);

        neighbour.close();
        IntStream.range(100, 1_000).forEach(i -> late.findOrAdd(TransportTestBase.item(i)));

        assertThat(IntStream.range(96, 1_000)).allMatch(i -> late.find(TransportTestBase.item(i)) != ItemCache.ABSENT);
        assertThat(late.isKnown(late.find(TransportTestBase.item(99)), 3)).isTrue();
    }

    @Test
    void aQuietCacheGivesBackWhatAnotherIsShortOf() {
        ByteBudget budget = new ByteBudget(40_000);
        ByteBudget.Share neighbour = budget.share();
        ItemCache quiet = new ItemCache(16, 1 << 20, 64, SALT, budget.share());
        Hash id = TransportTestBase.item(1);
        quiet.store(id, Frames.item(Topic.BLOCKS, id, new byte[39_000]));

        quiet.trim();
        assertThat(quiet.frame(id)).as("peers may be asking for it").isNotNull();
        quiet.trim();
        assertThat(neighbour.allowance()).isEqualTo(40_000);
    }

    private void store(int number, int size) {
        Hash id = TransportTestBase.item(number);
        cache.store(id, Frames.item(Topic.TRANSACTIONS, id, new byte[size]));
    }
}
