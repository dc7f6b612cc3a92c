package org.tallystick.application.internal.signin;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.tallystick.model.Hash;
import org.tallystick.support.CapacityPool;

/**
 * Rate limiter for sign-ins per user, since each costs the organisation a transaction and some state. Holds one counter per
 * user authenticated in the current hour. Thread-safe.
 */
public final class SignInRateLimiter {
    static final int MAX_PER_HOUR = 60;

    private final CapacityPool<Hash> counts = CapacityPool.perOwner(MAX_PER_HOUR);
    private Instant hour = Instant.EPOCH;

    /** Counts a sign-in, and rejects it if the limit is exceeded. */
    public synchronized void count(Hash person, Instant now) {
        Instant thisHour = now.truncatedTo(ChronoUnit.HOURS);
        if (!thisHour.equals(hour)) {
            hour = thisHour;
            counts.clear();
        }
        if (!counts.tryAcquire(person)) {
            throw SignInFailure.TOO_MANY.exception();
        }
    }
}
