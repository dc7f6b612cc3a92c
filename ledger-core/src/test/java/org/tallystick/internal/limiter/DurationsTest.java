package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class DurationsTest {
    private static final List<Integer> NANOS = List.of(0, 1, 500_000_000, 999_999_999);

    /** Returns the result, or the class of the exception. */
    private static Object outcome(Supplier<Object> operation) {
        try {
            return operation.get();
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }

    @Test
    void betweenGivesTheResultOfTheJdk() {
        List<Temporal> times = new ArrayList<>(List.of(LocalDate.EPOCH));
        for (long second : List.of(Instant.MIN.getEpochSecond(), -1L, 0L, 1L << 34, Instant.MAX.getEpochSecond())) {
            NANOS.forEach(nanos -> times.add(Instant.ofEpochSecond(second, nanos)));
        }

        for (Temporal start : times) {
            for (Temporal end : times) {
                assertThat(outcome(() -> Durations.between(start, end)))
                        .as("%s to %s", start, end)
                        .isEqualTo(outcome(() -> Duration.between(start, end)));
            }
        }
    }

    @Test
    void dividedByGivesTheResultOfTheJdk() {
        List<Duration> durations = new ArrayList<>();
        for (long seconds : List.of(Long.MIN_VALUE, -7L, -1L, 0L, 1L, 86_400L, Long.MAX_VALUE)) {
            NANOS.forEach(nanos -> durations.add(Duration.ofSeconds(seconds, nanos)));
        }

        for (Duration dividend : durations) {
            for (Duration divisor : durations) {
                assertThat(outcome(() -> Durations.dividedBy(dividend, divisor)))
                        .as("%s by %s", dividend, divisor)
                        .isEqualTo(outcome(() -> dividend.dividedBy(divisor)));
            }
        }
    }
}
