package org.tallystick.support.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.support.internal.FairQueue.KeyBacklog;

class FairQueueTest {
    private static final Comparator<KeyBacklog> BY_COST = Comparator.comparingLong(KeyBacklog::cost);

    private record CostedItem(int key, int number, long cost) {}

    /** All items in order of arrival, and the keys in order of service. */
    private static final class QueueModel {
        final List<CostedItem> items = new ArrayList<>();
        final List<Integer> keys = new ArrayList<>();

        List<CostedItem> itemsOf(int key) {
            return items.stream().filter(item -> item.key() == key).toList();
        }

        long costOf(int key) {
            return itemsOf(key).stream().mapToLong(CostedItem::cost).sum();
        }

        void add(CostedItem item) {
            items.add(item);
            if (!keys.contains(item.key())) {
                keys.add(item.key());
            }
        }

        CostedItem remove(CostedItem item) {
            items.remove(item);
            keys.removeIf(key -> itemsOf(key).isEmpty());
            return item;
        }

        CostedItem poll() {
            if (keys.isEmpty()) {
                return null;
            }
            int key = keys.remove(0);
            keys.add(key);
            return poll(key);
        }

        CostedItem poll(int key) {
            return itemsOf(key).isEmpty() ? null : remove(itemsOf(key).get(0));
        }

        void truncate(int key, int maxSize) {
            itemsOf(key).stream().skip(maxSize).forEach(this::remove);
        }

        void trim(long maxCost) {
            while (items.stream().mapToLong(CostedItem::cost).sum() > maxCost) {
                int key = keys.stream()
                        .max(Comparator.comparingLong(this::costOf).thenComparing(keys::indexOf))
                        .orElseThrow();
                truncate(key, itemsOf(key).size() - 1);
            }
        }
    }

    @Test
    void agreesWithTheModel() {
        SeededRuns.check(random -> {
            FairQueue<Integer, CostedItem> queue = new FairQueue<>(CostedItem::cost);
            QueueModel model = new QueueModel();
            for (int step = 0; step < 150; step++) {
                int key = random.nextInt(5);
                int bound = random.nextInt(30);
                switch (random.nextInt(12)) {
                    case 0, 1 -> assertThat(queue.poll()).isEqualTo(model.poll());
                    case 2 -> assertThat(queue.poll(key)).isEqualTo(model.poll(key));
                    case 3 -> {
                        queue.truncate(key, bound / 8);
                        model.truncate(key, bound / 8);
                    }
                    case 4 -> {
                        queue.trim(bound, BY_COST);
                        model.trim(bound);
                    }
                    default -> {
                        CostedItem item = new CostedItem(key, step, random.nextInt(4));
                        queue.add(key, item);
                        model.add(item);
                    }
                }
                assertThat(queue.size(key)).isEqualTo(model.itemsOf(key).size());
                assertThat(queue.cost(key)).isEqualTo(model.costOf(key));
            }
            assertThat(queue.size()).isEqualTo(model.items.size());
            assertThat(queue.keyCount()).isEqualTo(model.keys.size());
            assertThat(drain(queue))
                    .isEqualTo(Stream.generate(model::poll)
                            .takeWhile(Objects::nonNull)
                            .toList());
        });
    }

    @Test
    void aKeyWithinAnEqualShareLosesNothingInAFloodAndIsServedInTheFirstRound() {
        SeededRuns.check(random -> {
            int flooders = random.nextInt(1, 10);
            long share = random.nextInt(1, 50);
            FairQueue<Integer, CostedItem> queue = new FairQueue<>(CostedItem::cost);
            CostedItem honest = new CostedItem(-1, 0, share);
            int arrival = random.nextInt(200);
            for (int step = 0; step < 200; step++) {
                CostedItem item = step == arrival
                        ? honest
                        : new CostedItem(random.nextInt(flooders), step, random.nextInt(1, 60));
                queue.add(item.key(), item);
                queue.trim(share * (flooders + 1), BY_COST);
            }

            assertThat(drain(queue).indexOf(honest)).isBetween(0, flooders);
        });
    }

    @Test
    void keysAlternateAndEachKeepsItsOrder() {
        FairQueue<Character, String> queue = new FairQueue<>();

        Stream.of("a0", "a1", "a2", "a3", "b0", "b1").forEach(item -> queue.add(item.charAt(0), item));

        assertThat(drain(queue)).containsExactly("a0", "b0", "a1", "b1", "a2", "a3");
        assertThat(queue.isEmpty()).isTrue();
    }

    private static <T> List<T> drain(FairQueue<?, T> queue) {
        return Stream.generate(queue::poll).takeWhile(Objects::nonNull).toList();
    }
}
