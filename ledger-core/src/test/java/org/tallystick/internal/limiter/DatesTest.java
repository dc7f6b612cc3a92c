package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DatesTest {
    private static final List<Integer> NANOS = List.of(0, 1, 500_000_000, 999_999_999);

    /** Returns the result, or the class of the exception. */
    private static Object outcome(Supplier<Object> operation) {
        try {
            return ExecutionLimiter.forQuery().run(operation::get);
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }

    private static List<Temporal> times() {
        List<Temporal> times = new ArrayList<>(List.of(LocalDate.EPOCH, OffsetDateTime.MIN, OffsetDateTime.MAX));
        for (int nanos : NANOS) {
            times.add(Instant.MIN.plusNanos(nanos));
            times.add(Instant.MAX.minusNanos(nanos));
            for (long second : List.of(-1L, 0L, 1L << 34)) {
                ZonedDateTime time = Instant.ofEpochSecond(second, nanos).atZone(ZoneOffset.ofHours(nanos % 7));
                times.addAll(List.of(time, time.toInstant(), time.toLocalDateTime(), time.toLocalTime()));
            }
        }
        return times;
    }

    /** Java 17 deviates for instants in the other two units; {@code CollectionIdioms.txt} has examples. */
    @Test
    void betweenInAUnitGivesTheResultOfTheJdk() {
        List<Temporal> times = times();
        List<TemporalUnit> units = new ArrayList<>(
                List.of(ChronoUnit.NANOS, ChronoUnit.DAYS, IsoFields.QUARTER_YEARS, IsoFields.WEEK_BASED_YEARS));
        if (Runtime.version().feature() >= 25) {
            units.addAll(List.of(ChronoUnit.MICROS, ChronoUnit.MILLIS));
        }

        for (TemporalUnit unit : units) {
            for (Temporal start : times) {
                for (Temporal end : times) {
                    assertThat(outcome(() -> Dates.between(unit, start, end)))
                            .as("%s from %s to %s", unit, start, end)
                            .isEqualTo(outcome(() -> unit.between(start, end)));
                }
            }
        }
    }

    @Test
    void betweenGivesTheResultOfTheJdk() {
        List<Temporal> times = times();

        for (Temporal start : times) {
            for (Temporal end : times) {
                assertThat(outcome(() -> Dates.between(start, end)))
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
                assertThat(outcome(() -> Dates.dividedBy(dividend, divisor)))
                        .as("%s by %s", dividend, divisor)
                        .isEqualTo(outcome(() -> dividend.dividedBy(divisor)));
            }
        }
    }
}
