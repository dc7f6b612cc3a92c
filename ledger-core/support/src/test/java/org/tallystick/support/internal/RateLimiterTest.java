package org.tallystick.support.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RateLimiterTest {
    private static final long SECOND = 1_000_000_000;

    /** Holds fractions of a token, and is refilled one nanosecond at a time. */
    private static final class BucketModel {
        final RateLimit limit;
        final long perToken;
        long level;

        BucketModel(RateLimit limit) {
            this.limit = limit;
            this.perToken = limit.period().toNanos();
            this.level = limit.burst() * perToken;
        }

        void pass(long nanos) {
            for (long nano = 0; nano < nanos; nano++) {
                level = Math.min(limit.burst() * perToken, level + limit.tokens());
            }
        }

        boolean tryAcquire(long tokens) {
            boolean isAvailable = level >= tokens * perToken;
            level -= isAvailable ? tokens * perToken : 0;
            return isAvailable;
        }

        long acquire(long tokens) {
            level = Math.max(-limit.maxDebt() * perToken, level - tokens * perToken);
            long delay = 0;
            while (level + delay * limit.tokens() < 0) {
                delay++;
            }
            return delay;
        }
    }

    @Test
    void agreesWithTheModelFromAnyClockOrigin() {
        SeededRuns.check(random -> {
            RateLimit limit = new RateLimit(
                    random.nextInt(1, 8),
                    Duration.ofNanos(random.nextInt(1, 30)),
                    random.nextInt(20),
                    random.nextInt(20));
            RateLimiter limiter = new RateLimiter(limit);
            BucketModel model = new BucketModel(limit);
            long now = random.nextBoolean() ? random.nextLong() : Long.MAX_VALUE - random.nextInt(500);
            for (int step = 0; step < 100; step++) {
                int pause = random.nextInt(40);
                now += pause;
                model.pass(pause);
                assertThat(limiter.isFull(now)).isEqualTo(model.level == limit.burst() * model.perToken);
                int tokens = random.nextInt(10);
                if (random.nextInt(4) == 0) {
                    assertThat(limiter.acquire(tokens, now)).isEqualTo(model.acquire(tokens));
                } else {
                    assertThat(limiter.tryAcquire(tokens, now)).isEqualTo(model.tryAcquire(tokens));
                }
                assertThat(limiter.used(now))
                        .isEqualTo((limit.burst() * model.perToken - model.level) / model.perToken);
            }
        });
    }

    @Test
    void aGreedyCallerGetsTheBurstAndTheRateAtRealisticSizes() {
        SeededRuns.check(random -> {
            long perSecond = random.nextLong(1 << 20, 1L << 33);
            long chunk = perSecond / 10;
            RateLimiter limiter = new RateLimiter(RateLimit.perSecond(perSecond));
            long granted = 0;
            long now = 0;
            for (int step = 0; step < 200; step++) {
                now += step == 0 ? 0 : random.nextLong(SECOND / 2);
                while (limiter.tryAcquire(chunk, now)) {
                    granted += chunk;
                }
            }
            double allowed = (double) perSecond * (1 + (double) now / SECOND);
            assertThat((double) granted).isBetween(allowed - (double) chunk - 1, allowed + 1);
        });
    }

    @Test
    void aBucketLetsABurstThroughAndThenTheRate() {
        RateLimiter limiter = new RateLimiter(RateLimit.perSecond(10).withBurst(20));

        assertThat(limiter.tryAcquire(20, 0)).isTrue();
        assertThat(limiter.tryAcquire(1, 0)).isFalse();
        assertThat(limiter.tryAcquire(5, SECOND / 2)).isTrue();
        assertThat(limiter.acquire(10, SECOND / 2)).isEqualTo(SECOND);
        assertThat(limiter.tryAcquire(1, SECOND)).isFalse();
        assertThat(limiter.tryAcquire(20, 100 * SECOND)).isTrue();
        assertThat(limiter.tryAcquire(1, 100 * SECOND)).isFalse();
    }

    @Test
    void aBurstIsFollowedByOneCallAnIntervalAndNoPauseEarnsMoreThanABurst() {
        RateLimiter limiter =
                new RateLimiter(RateLimit.of(1, Duration.ofMinutes(1)).withBurst(5));
        long start = -7;

        assertThat(allowedAt(limiter, start)).isEqualTo(5);
        assertThat(allowedAt(limiter, start + 59 * SECOND)).isZero();
        assertThat(allowedAt(limiter, start + 60 * SECOND)).isEqualTo(1);
        assertThat(allowedAt(limiter, start + Duration.ofDays(1).toNanos())).isEqualTo(5);
    }

    @Test
    void anEarlierTimeRefillsNothingNowOrLater() {
        RateLimiter limiter = new RateLimiter(RateLimit.perSecond(10));
        limiter.acquire(9, 5 * SECOND);

        assertThat(allowedAt(limiter, 0)).isEqualTo(1);
        assertThat(allowedAt(limiter, 5 * SECOND)).isZero();
    }

    @Test
    void theLargestValuesDoNotOverflow() {
        RateLimiter unlimited = new RateLimiter(RateLimit.perSecond(Long.MAX_VALUE));
        RateLimiter slow = new RateLimiter(RateLimit.of(1, Duration.ofDays(365)));

        assertThat(unlimited.acquire(Long.MAX_VALUE, 0)).isZero();
        assertThat(unlimited.isFull(Long.MAX_VALUE)).isTrue();
        assertThat(slow.acquire(Long.MAX_VALUE, 0)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void valuesOutOfRangeAreRejected() {
        RateLimit limit = RateLimit.perSecond(1);

        assertThatIllegalArgumentException().isThrownBy(() -> RateLimit.perSecond(0));
        assertThatIllegalArgumentException().isThrownBy(() -> RateLimit.of(1, Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> limit.withBurst(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> limit.withMaxDebt(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> new RateLimiter(limit).tryAcquire(-1, 0));
    }

    private static long allowedAt(RateLimiter limiter, long now) {
        return IntStream.range(0, 100)
                .filter(attempt -> limiter.tryAcquire(1, now))
                .count();
    }
}
