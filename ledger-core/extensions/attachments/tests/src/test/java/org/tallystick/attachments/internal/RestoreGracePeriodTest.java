package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nanosecond clock can start at any value, even just before overflow. */
class RestoreGracePeriodTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE})
    void noneLastsUntilItIsGrantedAndThenItLastsExactlyAnHour(long origin) {
        AtomicLong clock = new AtomicLong(origin);
        RestoreGracePeriod reprieve = new RestoreGracePeriod(clock::get);
        assertThat(reprieve.isActive()).isFalse();

        reprieve.grant();
        assertThat(reprieve.isActive()).isTrue();
        clock.addAndGet(HOUR - 1);
        assertThat(reprieve.isActive()).isTrue();
        clock.incrementAndGet();
        assertThat(reprieve.isActive()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 59, 61})
    void aSecondGrantBeginsAnotherHourAndAddsNothingToIt(long minutesLater) {
        AtomicLong clock = new AtomicLong();
        RestoreGracePeriod reprieve = new RestoreGracePeriod(clock::get);
        reprieve.grant();
        assertThat(reprieve.isActive()).isTrue();

        clock.addAndGet(Duration.ofMinutes(minutesLater).toNanos());
        reprieve.grant();
        assertThat(reprieve.isActive()).isTrue();
        clock.addAndGet(HOUR - 1);
        assertThat(reprieve.isActive()).isTrue();
        clock.incrementAndGet();
        assertThat(reprieve.isActive()).isFalse();
    }
}
