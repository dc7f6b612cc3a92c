package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MergeSortTest {
    /** Many numbers are equal in this order, which shows whether a sort is stable. */
    private static final Comparator<Integer> BY_LAST_DIGIT = Comparator.comparingInt(number -> number % 10);

    private final Random random = new Random(1);

    private static List<Integer> sorted(List<Integer> numbers, Comparator<Integer> order) throws Exception {
        return ExecutionLimiter.forQuery().run(() -> MergeSort.sorted(numbers, order));
    }

    @Test
    void itAgreesWithTheStableSortOfTheJdkForEveryLength() throws Exception {
        for (int length = 0; length <= 130; length++) {
            List<Integer> numbers = random.ints(length, 0, 1_000).boxed().toList();

            assertThat(sorted(numbers, BY_LAST_DIGIT))
                    .isEqualTo(numbers.stream().sorted(BY_LAST_DIGIT).toList());
        }
    }

    @Test
    void aComparatorThatIsNoOrderLosesNoElement() throws Exception {
        List<Integer> numbers = random.ints(200, 0, 1_000).boxed().toList();

        assertThat(sorted(numbers, (first, second) -> first % 3 - second % 5))
                .containsExactlyInAnyOrderElementsOf(numbers);
    }
}
