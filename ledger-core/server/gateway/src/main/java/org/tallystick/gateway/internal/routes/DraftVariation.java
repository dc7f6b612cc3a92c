package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.tallystick.internal.client.FeePolicy;
import org.tallystick.model.Amount;
import org.tallystick.model.Fee;

/**
 * Gives equal drafts different ids. Otherwise they would be one transaction, which runs once and is reported to both callers. A
 * transaction has no field for a nonce, so values that have slack are lowered a little. Thread-safe.
 */
final class DraftVariation {
    private static final int LIMIT_DIVISOR = 64;

    /** Less than the margin of a quote. */
    private static final int SMALL_LIMIT_SLACK = 512;

    private static final int VALIDITY_DIVISOR = 4;

    private final RandomGenerator random;

    /** Counts, so that concurrent drafts of this gateway certainly differ. The random start separates gateways and restarts. */
    private final AtomicLong drafts;

    DraftVariation(RandomGenerator random) {
        this.random = random;
        this.drafts = new AtomicLong(random.nextLong());
    }

    long resourceLimit(long highest) {
        long slack = Math.max(highest / LIMIT_DIVISOR, Math.min(SMALL_LIMIT_SLACK, highest / 2));
        return highest - Math.floorMod(drafts.getAndIncrement(), slack + 1);
    }

    Instant validUntil(Instant latest, Duration validity) {
        return latest.minusMillis(random.nextLong(validity.toMillis() / VALIDITY_DIVISOR + 1));
    }

    Fee fee(Fee offer, Amount minFee) {
        return FeePolicy.varied(offer, minFee, random);
    }
}
