package org.tallystick.benchmarks.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZipfTest {
    private static final int ITEMS = 10;
    private static final int DRAWS = 100_000;

    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.5, 0.99, 1, 2})
    void eachItemIsDrawnInProportionToAPowerOfItsRank(double skew) {
        Zipf zipf = new Zipf(ITEMS, skew);
        int[] drawn = new int[ITEMS];
        for (int i = 0; i < DRAWS; i++) {
            drawn[zipf.next(random)]++;
        }

        double all = IntStream.rangeClosed(1, ITEMS)
                .mapToDouble(rank -> Math.pow(rank, -skew))
                .sum();
        for (int item = 0; item < ITEMS; item++) {
            assertThat(drawn[item] / (double) DRAWS).isCloseTo(Math.pow(item + 1, -skew) / all, within(0.005));
        }
    }

    @Test
    void theSecondItemIsNeverTheFirst() {
        Zipf zipf = new Zipf(2, 2);
        assertThat(IntStream.range(0, 100).map(i -> zipf.nextExcept(0, random))).containsOnly(1);
    }
}
