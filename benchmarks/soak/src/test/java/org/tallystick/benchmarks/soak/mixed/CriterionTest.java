package org.tallystick.benchmarks.soak.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.soak.mixed.Criterion.Finding;
import org.tallystick.benchmarks.soak.mixed.Criterion.Reading;

class CriterionTest {
    private static final int BLOCKS_PER_MINUTE = 480;

    /** An hour with the given value at each minute. */
    static List<Reading> hour(DoubleUnaryOperator value) {
        return IntStream.rangeClosed(0, 120)
                .mapToObj(i -> new Reading(
                        i / 2.0,
                        i * BLOCKS_PER_MINUTE / 2L,
                        (long) i * BLOCKS_PER_MINUTE,
                        value.applyAsDouble(i / 2.0)))
                .toList();
    }

    private static Finding judge(Resource resource, DoubleUnaryOperator value) {
        return resource.criterion().judge(hour(value));
    }

    private static boolean passes(Resource resource, DoubleUnaryOperator value) {
        return judge(resource, value).passed();
    }

    @Test
    void memoryThatRisesFrom188To252FailsWhetherOrNotItSlowsDown() {
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> 188 + 64 * minute / 60))
                .isFalse();
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> 188 + 64 * Math.sqrt(minute / 60)))
                .isFalse();
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> 400 + 64 * minute / 60))
                .isFalse();
    }

    @Test
    void cachesThatFillAndThenStayPass() {
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> 188 + 5 * Math.min(minute, 30)))
                .isTrue();
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> 350 - 160 * Math.exp(-minute / 10)))
                .isTrue();
    }

    @Test
    void aLateStepFails() {
        assertThat(passes(Resource.RESIDENT_MEMORY, minute -> minute < 55 ? 300 : 320))
                .isFalse();
    }

    @Test
    void aSawtoothPassesUnlessItsPeaksRise() {
        assertThat(passes(Resource.STORE_LOGS, minute -> 10 + 2 * (minute % 17)))
                .isTrue();
        assertThat(passes(Resource.STORE_LOGS, minute -> 10 + 2 * (minute % 17) + minute))
                .isFalse();
    }

    @Test
    void aSpikeOfThreadsPassesAndALeakOfOneInEachEpochFails() {
        assertThat(passes(Resource.THREADS, minute -> minute == 50 ? 90 : 55)).isTrue();
        assertThat(passes(Resource.THREADS, minute -> 55 + Math.floor(minute / 8)))
                .isFalse();
        assertThat(passes(Resource.OPEN_FILES, minute -> 180 + Math.floor(minute / 8)))
                .isFalse();
    }

    @Test
    void aHeapLeakOf400BytesPerBlockFails() {
        assertThat(passes(Resource.LIVE_HEAP, minute -> 80 + minute * BLOCKS_PER_MINUTE * 400 / Resource.MIB))
                .isFalse();
    }

    @Test
    void aCeilingAppliesToEveryReading() {
        assertThat(passes(Resource.SPACE_RESERVE, minute -> Math.min(minute, 32)))
                .isTrue();
        assertThat(passes(Resource.SPACE_RESERVE, minute -> minute == 5 ? 33 : 1))
                .isFalse();
    }

    @Test
    void growthByDesignIsMeasuredPerBlockOrWriteAfterTheFirstThird() {
        DoubleUnaryOperator size = minute -> Math.max(minute, 20) * BLOCKS_PER_MINUTE * 2_000 / Resource.MIB;

        assertThat(judge(Resource.PERMANENT_TABLES, size).figure()).isCloseTo(2_000, within(1.0));
        assertThat(judge(Resource.PROJECTION, size).figure()).isCloseTo(1_000, within(1.0));
        assertThat(passes(Resource.PERMANENT_TABLES, size)).isFalse();
        assertThat(passes(Resource.PROJECTION, size)).isTrue();
    }

    @Test
    void tooFewReadingsFail() {
        List<Reading> one = hour(minute -> 1).subList(0, 1);

        assertThat(Resource.THREADS.criterion().judge(one).passed()).isFalse();
        assertThat(Resource.PROJECTION.criterion().judge(one).passed()).isFalse();
    }
}
