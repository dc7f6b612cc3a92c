package org.tallystick.support.internal;

/**
 * A token bucket, which starts full. It never blocks and allocates nothing. Not thread-safe.
 *
 * <ul>
 *   <li>{@link #tryAcquire} is for work that can be rejected.
 *   <li>{@link #acquire} is for work that is already done or must be done. It can leave a debt, which the caller waits out.
 * </ul>
 *
 * <p>Each method takes the current time in nanoseconds, from a monotonic clock with any origin. A time before the latest
 * acquisition refills nothing. Amounts are in tokens; a negative one causes an {@link IllegalArgumentException}.
 *
 * @see KeyedRateLimiter
 */
public final class RateLimiter {
    // Amounts are stored as tokens times the period in nanoseconds. A refill then needs no division, so the arithmetic
    // is
    // exact up to 2^53, and beyond that it rounds instead of overflowing.
    private final double unitsPerToken;
    private final double unitsPerNano;
    private final double burst;
    private final double maxDeficit;

    private double deficit; // what the bucket lacked of being full, at updatedAt
    private long updatedAt;

    /** Creates a full bucket. */
    public RateLimiter(RateLimit limit) {
        this.unitsPerToken = (double) limit.period().toNanos();
        this.unitsPerNano = (double) limit.tokens();
        this.burst = unitsOf(limit.burst());
        this.maxDeficit = burst + unitsOf(limit.maxDebt());
    }

    /** Takes tokens if all of them are available, and returns whether it did. */
    public boolean tryAcquire(long tokens, long nowNanos) {
        double newDeficit = deficitAt(nowNanos) + unitsOf(tokens);
        if (newDeficit > burst) {
            return false;
        }
        update(newDeficit, nowNanos);
        return true;
    }

    /** Takes tokens even if they are not available, up to the maximum debt, and returns the new {@link #delayNanos}. */
    public long acquire(long tokens, long nowNanos) {
        update(Math.min(maxDeficit, deficitAt(nowNanos) + unitsOf(tokens)), nowNanos);
        return delayNanos(nowNanos);
    }

    /** Returns the nanoseconds until the debt is repaid; 0 if there is none. */
    public long delayNanos(long nowNanos) {
        double debt = deficitAt(nowNanos) - burst;
        return debt > 0 ? (long) Math.ceil(debt / unitsPerNano) : 0;
    }

    /** Returns the tokens that were taken and are not yet refilled, including any debt, rounded down. */
    public long used(long nowNanos) {
        return (long) (deficitAt(nowNanos) / unitsPerToken);
    }

    /** Returns whether the bucket is full, and thus equivalent to a new one. */
    public boolean isFull(long nowNanos) {
        return deficitAt(nowNanos) == 0;
    }

    private double deficitAt(long nowNanos) {
        return Math.max(0, deficit - (double) Math.max(0, nowNanos - updatedAt) * unitsPerNano);
    }

    private void update(double newDeficit, long nowNanos) {
        if (deficit == 0 || nowNanos - updatedAt > 0) {
            updatedAt = nowNanos;
        }
        deficit = newDeficit;
    }

    private double unitsOf(long tokens) {
        if (tokens < 0) {
            throw new IllegalArgumentException("the number of tokens must not be negative, but is " + tokens);
        }
        return (double) tokens * unitsPerToken;
    }
}
