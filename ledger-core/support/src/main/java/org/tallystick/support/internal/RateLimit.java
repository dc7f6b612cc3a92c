package org.tallystick.support.internal;

import java.time.Duration;

/**
 * The parameters of a {@link RateLimiter}. The caller chooses what a token stands for: a call, a byte or a nanosecond of work.
 *
 * @param tokens the tokens that are refilled, evenly, in each period; positive
 * @param period positive, and at most 292 years
 * @param burst the tokens in a full bucket; not negative
 * @param maxDebt the most tokens that {@link RateLimiter#acquire} can leave owing; not negative
 */
public record RateLimit(long tokens, Duration period, long burst, long maxDebt) {

    /** @throws IllegalArgumentException if a value is out of range */
    public RateLimit {
        if (tokens <= 0 || period.toNanos() <= 0) {
            throw new IllegalArgumentException("the rate must be positive, not " + tokens + " per " + period);
        }
        if (burst < 0 || maxDebt < 0) {
            throw new IllegalArgumentException(
                    "the burst and the maximum debt must not be negative, but are " + burst + " and " + maxDebt);
        }
    }

    /** Returns a limit of so many tokens per period, with a burst of one period's tokens and unlimited debt. */
    public static RateLimit of(long tokens, Duration period) {
        return new RateLimit(tokens, period, tokens, Long.MAX_VALUE);
    }

    /** Returns a limit of so many tokens per second, with a burst of one second's tokens and unlimited debt. */
    public static RateLimit perSecond(long tokens) {
        return of(tokens, Duration.ofSeconds(1));
    }

    /** Returns this limit with another burst, in tokens. */
    public RateLimit withBurst(long newBurst) {
        return new RateLimit(tokens, period, newBurst, maxDebt);
    }

    /** Returns this limit with another maximum debt, in tokens. It bounds the delay that one large charge can cause. */
    public RateLimit withMaxDebt(long newMaxDebt) {
        return new RateLimit(tokens, period, burst, newMaxDebt);
    }
}
