package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final long seed = Long.getLong("seed", System.nanoTime());
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void theDelayDoublesUpToTheMaximum() {
        Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

        assertThat(IntStream.rangeClosed(0, 6).mapToObj(n -> backoff.delay(n).toSeconds()))
                .containsExactly(0L, 1L, 2L, 4L, 8L, 10L, 10L);
        assertThat(backoff.delay(Integer.MAX_VALUE)).hasSeconds(10);
        assertThat(Backoff.fixed(Duration.ofSeconds(3)).delay(40)).hasSeconds(3);
    }

    @Test
    void everyDelayEqualsThatOfUnboundedArithmetic() {
        for (int run = 0; run < 5_000; run++) {
            long initial = anyNanos();
            long max = anyNanos();
            int failures = 1 + random.nextInt(130);
            BigInteger expected =
                    BigInteger.valueOf(initial).shiftLeft(failures - 1).min(BigInteger.valueOf(max));

            Duration delay = new Backoff(Duration.ofNanos(initial), Duration.ofNanos(max)).delay(failures);

            assertThat(delay.toNanos()).as("seed %d", seed).isEqualTo(expected.longValueExact());
        }
    }

    @Test
    void jitterTakesAtMostHalfOfTheDelay() {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofMinutes(1));
        for (int run = 0; run < 1_000; run++) {
            int failures = random.nextInt(20);
            Duration full = backoff.delay(failures);

            assertThat(backoff.jitteredDelay(failures, random))
                    .as("seed %d", seed)
                    .isBetween(full.dividedBy(2), full);
        }
    }

    @Test
    void delaysOutOfRangeAreRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(Duration.ofNanos(-1), Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.fixed(Duration.ofDays(365L * 300)));
    }

    private long anyNanos() {
        return (random.nextLong() >>> 1) >>> random.nextInt(Long.SIZE);
    }
}
