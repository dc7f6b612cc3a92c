package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.model.PublicKey;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Tracks slow custodians with a token bucket. A custodian that responds just before each timeout never fails and could occupy a
 * thread indefinitely. Wait time therefore accrues as a debt that drains over time, and a custodian in debt is tried last or
 * skipped. Thread-safe.
 */
final class SlowCustodianTracker {
    /** Responses within this time accrue no debt. */
    private static final long FREE_NANOS = Duration.ofMillis(250).toNanos();

    /** A token is a nanosecond of waiting, which may take a quarter of the time. The maximum debt is repaid in 22 s. */
    private static final RateLimit WAIT_LIMIT = RateLimit.of(1, Duration.ofNanos(4))
            .withBurst(Duration.ofSeconds(2).toNanos())
            .withMaxDebt(Duration.ofMillis(5_500).toNanos());

    private final LongSupplier nanoTime;
    private final Map<PublicKey, RateLimiter> waits = new HashMap<>();

    SlowCustodianTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records the completion or failure of a request sent at the given time, in nanoseconds. */
    synchronized void recordLatency(PublicKey custodian, long sentAt) {
        long now = nanoTime.getAsLong();
        long excess = now - sentAt - FREE_NANOS;
        if (excess > 0) {
            waits.computeIfAbsent(custodian, absent -> new RateLimiter(WAIT_LIMIT))
                    .acquire(excess, now);
        }
    }

    /** Returns the custodians that are currently considered slow. */
    synchronized Set<PublicKey> currentlySlow() {
        long now = nanoTime.getAsLong();
        waits.values().removeIf(limiter -> limiter.isFull(now));
        return waits.keySet().stream()
                .filter(custodian -> waits.get(custodian).delayNanos(now) > 0)
                .collect(Collectors.toSet());
    }
}
