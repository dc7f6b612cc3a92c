package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock of nanoseconds may begin anywhere, also just before it overflows. */
class ReprieveTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE})
    void noneLastsUntilItIsGrantedAndThenItLastsExactlyAnHour(long origin) {
        AtomicLong clock = new AtomicLong(origin);
        Reprieve reprieve = new Reprieve(clock::get);
        assertThat(reprieve.lasts()).isFalse();

        reprieve.grant();
        assertThat(reprieve.lasts()).isTrue();
        clock.addAndGet(HOUR - 1);
        assertThat(reprieve.lasts()).isTrue();
        clock.incrementAndGet();
        assertThat(reprieve.lasts()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 59, 61})
    void aSecondGrantBeginsAnotherHourAndAddsNothingToIt(long minutesLater) {
        AtomicLong clock = new AtomicLong();
        Reprieve reprieve = new Reprieve(clock::get);
        reprieve.grant();
        assertThat(reprieve.lasts()).isTrue();

        clock.addAndGet(Duration.ofMinutes(minutesLater).toNanos());
        reprieve.grant();
        assertThat(reprieve.lasts()).isTrue();
        clock.addAndGet(HOUR - 1);
        assertThat(reprieve.lasts()).isTrue();
        clock.incrementAndGet();
        assertThat(reprieve.lasts()).isFalse();
    }
}
