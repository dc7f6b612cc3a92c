package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.support.internal.SeededRuns;

class CapacityPoolTest {

    @Test
    void ownersAgreeWithAListOfUnits() {
        SeededRuns.check(random ->
                compareWithModel(random, source -> List.of("owner " + source.nextInt(source.nextBoolean() ? 3 : 999))));
    }

    @Test
    void pathsAgreeWithAListOfUnits() {
        SeededRuns.check(random -> compareWithModel(random, source -> {
            String network = "network " + source.nextInt(3);
            String subnet = network + "." + source.nextInt(3);
            return List.of(network, subnet, subnet + "." + source.nextInt(99));
        }));
    }

    /** The model lists the path of each unit in use. A path of one element uses the methods for owners. */
    private static void compareWithModel(Random random, Function<Random, List<String>> paths) {
        int capacity = random.nextInt(40);
        int divisor = random.nextInt(1, 9);
        CapacityPool<String> pool = CapacityPool.shared(capacity, divisor);
        List<List<String>> units = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            if (units.isEmpty() || random.nextInt(5) < 3) {
                List<String> path = paths.apply(random);
                long sum = units.stream()
                        .flatMap(List::stream)
                        .filter(path::contains)
                        .count();
                boolean expected = sum * divisor < (long) path.size() * (capacity - units.size());
                assertThat(path.size() == 1 ? pool.tryAcquire(path.get(0)) : pool.tryAcquireForPath(path))
                        .isEqualTo(expected);
                if (expected) {
                    units.add(path);
                }
            } else {
                List<String> path = units.remove(random.nextInt(units.size()));
                if (path.size() == 1) {
                    pool.release(path.get(0), 1);
                } else {
                    pool.releaseForPath(path, 1);
                }
            }
            assertThat(pool.free()).isEqualTo(capacity - units.size()).isNotNegative();
        }
        assertThat(pool.owners())
                .isEqualTo(units.stream().flatMap(List::stream).distinct().count());
    }

    @Test
    void eachGreedyOwnerGetsHalfOfWhatIsFreeUntilThePoolIsFull() {
        CapacityPool<String> pool = CapacityPool.shared(16);

        assertThat(Stream.of("a", "b", "c", "d", "e", "f").map(owner -> fill(pool, owner)))
                .containsExactly(8, 4, 2, 1, 1, 0);
        assertThat(fill(CapacityPool.shared(100, 4), "a")).isEqualTo(20);
    }

    @Test
    void aLimitPerOwnerIgnoresTheOthersAndStartsAgainWhenCleared() {
        CapacityPool<String> pool = CapacityPool.perOwner(3);

        assertThat(Stream.of("a", "b", "a").map(owner -> fill(pool, owner))).containsExactly(3, 3, 0);
        pool.clear();
        assertThat(pool.used()).isZero();
        assertThat(pool.owners()).isZero();
        assertThat(fill(pool, "a")).isEqualTo(3);
    }

    @Test
    void anUnconditionalAcquisitionCanExceedTheCapacity() {
        CapacityPool<String> pool = CapacityPool.shared(10);

        pool.acquire("a", 15);

        assertThat(pool.free()).isEqualTo(-5);
        assertThat(pool.hasCapacityFor("b")).isFalse();
        pool.release("a", 6);
        assertThat(pool.hasCapacityFor("b")).isTrue();
    }

    @Test
    void anInvalidCallChangesNothing() {
        CapacityPool<String> pool = CapacityPool.shared(10);
        pool.acquireForPath(List.of("group", "a"), 2);

        assertThatIllegalStateException().isThrownBy(() -> pool.release("a", 3));
        assertThatIllegalStateException().isThrownBy(() -> pool.releaseForPath(List.of("group", "b"), 1));
        assertThatIllegalArgumentException().isThrownBy(() -> pool.acquire("a", -1));
        assertThatIllegalArgumentException().isThrownBy(() -> pool.release("a", -1));

        assertThat(pool.used()).isEqualTo(2);
        assertThat(pool.heldByPath(List.of("group", "a"))).isEqualTo(2);
    }

    @Test
    void ownersThatHaveLeftUseBoundedMemory() {
        CapacityPool<Integer> pool = CapacityPool.shared(10);

        for (int owner = 0; owner < 10_000; owner++) {
            pool.acquire(owner, 1);
            pool.release(owner, 1);
        }

        assertThat(pool.size()).isLessThanOrEqualTo(CapacityPool.RETAINED_COUNTERS);
    }

    private static int fill(CapacityPool<String> pool, String owner) {
        int units = 0;
        while (pool.tryAcquire(owner)) {
            units++;
        }
        return units;
    }
}
