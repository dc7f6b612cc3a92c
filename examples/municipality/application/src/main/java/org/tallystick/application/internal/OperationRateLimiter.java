package org.tallystick.application.internal;

import java.time.Instant;
import java.util.List;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;
import org.tallystick.support.CapacityPool;

/** Fixed-window rate limiter for one operation: counts calls per minute in total, per origin and per key. Thread-safe. */
final class OperationRateLimiter {
    private static final int SHARES = 10;
    private static final long MINUTE_MILLIS = 60_000;

    // All guarded by this. A rejected call adds no owner, so the total bounds both pools.
    private final CapacityPool<String> byOrigin;
    private final CapacityPool<AccountId> byCaller;
    private long minute;

    OperationRateLimiter(int perMinute) {
        this(perMinute, perMinute / SHARES);
    }

    OperationRateLimiter(int perMinute, int perCaller) {
        this.byOrigin = CapacityPool.shared(perMinute);
        this.byCaller = CapacityPool.perOwner(perCaller);
    }

    /** Counts a call, or throws {@link LedgerBusyException}. Rejected calls are not counted. */
    synchronized void admit(AccountId caller, List<String> origin, Instant now) {
        long present = Math.floorDiv(now.toEpochMilli(), MINUTE_MILLIS);
        if (present != minute) {
            minute = present;
            byOrigin.clear();
            byCaller.clear();
        }
        if (!byCaller.hasCapacityFor(caller) || !byOrigin.tryAcquireForPath(origin)) {
            throw new LedgerBusyException("rate limit exceeded; retry in a minute");
        }
        byCaller.acquire(caller, 1);
    }
}
