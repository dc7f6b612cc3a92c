package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class GcThrashingDetectorTest {
    /** Samples an hour, once a second. Returns the second in which thrashing is first reported. */
    private static OptionalInt detectedAt(IntUnaryOperator collectingPercent, IntPredicate isHeapFull) {
        GcThrashingDetector detector = new GcThrashingDetector();
        long collectingMillis = 0;
        for (int second = 0; second < 3_600; second++) {
            collectingMillis += 10L * collectingPercent.applyAsInt(second);
            if (detector.isThrashing(1_000L * second, collectingMillis, isHeapFull.test(second))) {
                return OptionalInt.of(second);
            }
        }
        return OptionalInt.empty();
    }

    @Test
    void aFullHeapThatIsCollectedAllTheTimeIsReportedAfterOneWindow() {
        assertThat(detectedAt(second -> 95, second -> second >= 100)).hasValue(110);
    }

    @Test
    void aLongPeriodWithCheapCollectionsDelaysTheReportByAtMostOneWindow() {
        assertThat(detectedAt(second -> second < 1_000 ? 1 : 95, second -> true).orElseThrow())
                .isBetween(1_007, 1_020);
    }

    @Test
    void aFullHeapIsHarmlessWhileTheProgramGetsItsTime() {
        assertThat(detectedAt(second -> 80, second -> true)).isEmpty();
    }

    @Test
    void aConcurrentCollectorMayRunAllTheTimeOnAHeapWithRoom() {
        assertThat(detectedAt(second -> 100, second -> false)).isEmpty();
    }

    @Test
    void aHeapThatRecoversStartsANewWindow() {
        assertThat(detectedAt(second -> 100, second -> second % 8 != 0)).isEmpty();
    }
}
