package org.tallystick.application.internal;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;

/** Fixed-window rate limiter for one operation: counts calls per minute in total, per origin and per key. Thread-safe. */
final class OperationRateLimiter {
    private static final int SHARES = 10;
    private static final long MINUTE_MILLIS = 60_000;

    private final int perMinute;
    private final int perCaller;
    private final Map<AccountId, Integer> byCaller = new HashMap<>(); // at most perMinute entries
    private long minute;
    private OriginPermits calls;

    OperationRateLimiter(int perMinute) {
        this(perMinute, perMinute / SHARES);
    }

    OperationRateLimiter(int perMinute, int perCaller) {
        this.perCaller = perCaller;
        this.perMinute = perMinute;
        this.calls = new OriginPermits(perMinute);
    }

    /** Counts a call, or throws {@link LedgerBusyException}. Rejected calls are not counted. */
    synchronized void admit(AccountId caller, List<String> origin, Instant now) {
        long present = Math.floorDiv(now.toEpochMilli(), MINUTE_MILLIS);
        if (present != minute) {
            minute = present;
            calls = new OriginPermits(perMinute);
            byCaller.clear();
        }
        if (byCaller.getOrDefault(caller, 0) >= perCaller || !calls.tryAcquire(origin)) {
            throw new LedgerBusyException("rate limit exceeded; retry in a minute");
        }
        byCaller.merge(caller, 1, Integer::sum);
    }
}
