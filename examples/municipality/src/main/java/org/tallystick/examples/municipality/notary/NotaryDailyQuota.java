package org.tallystick.examples.municipality.notary;

import java.time.LocalDate;
import java.util.List;
import org.tallystick.support.CapacityPool;

/** Daily quota in which each origin gets a fair share of the remainder. A restart resets it. Thread-safe. */
final class NotaryDailyQuota {
    /** The minimum quota per origin, while any quota remains. */
    private static final int MIN_PER_ORIGIN = 5;

    /** Above the minimum, an origin's quota is the remainder divided by this value. */
    private static final int FAIR_SHARE_DIVISOR = 8;

    private final CapacityPool<String> quota;
    private LocalDate day = LocalDate.MIN;

    NotaryDailyQuota(int perDay) {
        this.quota = CapacityPool.shared(perDay, FAIR_SHARE_DIVISOR);
    }

    /** Consumes one unit if the origin has quota left, and returns whether it did. */
    synchronized boolean tryAcquire(LocalDate today, List<String> origin) {
        if (today.isAfter(day)) {
            day = today;
            quota.clear();
        }
        if (quota.free() > 0 && quota.heldByPath(origin) < MIN_PER_ORIGIN) {
            quota.acquireForPath(origin, 1);
            return true;
        }
        return quota.tryAcquireForPath(origin);
    }

    synchronized boolean isExhausted(LocalDate today) {
        return quota.free() == 0 && !today.isAfter(day);
    }
}
