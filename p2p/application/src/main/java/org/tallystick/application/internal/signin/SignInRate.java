package org.tallystick.application.internal.signin;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.Hash;

/**
 * Bounds the sign-ins of each person, since each costs the organisation a transaction and some state. It holds a number for each
 * person whom the provider has authenticated in this hour. Thread-safe.
 */
final class SignInRate {
    static final int MAX_PER_HOUR = 60;

    private final Map<Hash, Integer> counts = new HashMap<>();
    private Instant hour = Instant.EPOCH;

    /** Counts a sign-in, and refuses one too many. */
    synchronized void count(Hash person, Instant now) {
        Instant thisHour = now.truncatedTo(ChronoUnit.HOURS);
        if (!thisHour.equals(hour)) {
            hour = thisHour;
            counts.clear();
        }
        if (counts.merge(person, 1, Integer::sum) > MAX_PER_HOUR) {
            throw SignInRefusal.TOO_MANY.exception();
        }
    }
}
