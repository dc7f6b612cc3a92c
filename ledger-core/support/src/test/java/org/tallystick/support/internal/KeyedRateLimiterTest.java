package org.tallystick.support.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyedRateLimiterTest {
    private static final RateLimit LIMIT =
            RateLimit.of(1, Duration.ofNanos(100)).withBurst(3);

    @Test
    void droppingRefilledBucketsChangesNoDecision() {
        SeededRuns.check(random -> {
            KeyedRateLimiter<Integer> limiter = new KeyedRateLimiter<>(LIMIT);
            Map<Integer, RateLimiter> model = new HashMap<>();
            long now = random.nextLong();
            for (int step = 0; step < 700; step++) {
                now += random.nextInt(3);
                int key = random.nextInt(random.nextInt(4) == 0 ? 5 : 5_000);
                int tokens = random.nextInt(5);
                RateLimiter bucket = model.computeIfAbsent(key, unused -> new RateLimiter(LIMIT));
                switch (random.nextInt(10)) {
                    case 0 -> {
                        limiter.remove(key);
                        model.remove(key);
                    }
                    case 1 -> assertThat(limiter.used(key, now)).isEqualTo(bucket.used(now));
                    case 2 -> assertThat(limiter.acquire(key, tokens, now)).isEqualTo(bucket.acquire(tokens, now));
                    default ->
                        assertThat(limiter.tryAcquire(key, tokens, now)).isEqualTo(bucket.tryAcquire(tokens, now));
                }
            }
        });
    }

    @Test
    void aFloodOfKeysIsBoundedAndDoesNotResetAKeyThatKeepsTrying() {
        KeyedRateLimiter<Integer> limiter = new KeyedRateLimiter<>(LIMIT, 10);
        limiter.acquire(0, LIMIT.burst(), 0);

        for (int key = 1; key < 1_000; key++) {
            assertThat(limiter.tryAcquire(key, 1, 0)).isTrue();
            assertThat(limiter.tryAcquire(0, 1, 0)).isFalse();
        }

        assertThat(limiter.size()).isEqualTo(10);
    }

    @Test
    void refilledBucketsAreDroppedWhenANewKeyArrives() {
        KeyedRateLimiter<Integer> limiter = new KeyedRateLimiter<>(LIMIT);
        for (int key = 0; key < 1_000; key++) {
            limiter.acquire(key, 1, 0);
        }
        assertThat(limiter.size()).isEqualTo(1_000);

        limiter.acquire(-1, 1, 100);

        assertThat(limiter.size()).isEqualTo(KeyedRateLimiter.RETAINED_KEYS);
    }

    @Test
    void byDefaultNoNumberOfOtherKeysResetsAKey() {
        KeyedRateLimiter<Integer> limiter = new KeyedRateLimiter<>(LIMIT);
        for (int key = 0; key < 70_000; key++) {
            limiter.acquire(key, LIMIT.burst(), 0);
        }

        assertThat(limiter.used(0, 0)).isEqualTo(LIMIT.burst());
    }

    @Test
    void aBucketThatRefillsSlowlyDoesNotKeepNewerOnesInMemory() {
        KeyedRateLimiter<Integer> limiter = new KeyedRateLimiter<>(LIMIT.withBurst(1_000_000));
        limiter.acquire(0, 1_000_000, 0);

        for (int key = 1; key < 10_000; key++) {
            limiter.acquire(key, 1, 100L * key);
        }

        assertThat(limiter.size()).isLessThanOrEqualTo(2 * KeyedRateLimiter.RETAINED_KEYS);
    }
}
