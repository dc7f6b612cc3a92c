package org.tallystick.application.internal;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;

/**
 * Counts the calls of one operation in each minute: of all keys together, of each origin, and of each key. Safe for use by several
 * threads.
 */
final class RateLimit {
    private static final int SHARES = 10;
    private static final long MINUTE_MILLIS = 60_000;

    private final int perMinute;
    private final int perCaller;
    private final Map<AccountId, Integer> byCaller = new HashMap<>(); // at most perMinute entries
    private long minute;
    private OriginShares calls;

    RateLimit(int perMinute) {
        this(perMinute, perMinute / SHARES);
    }

    RateLimit(int perMinute, int perCaller) {
        this.perCaller = perCaller;
        this.perMinute = perMinute;
        this.calls = new OriginShares(perMinute);
    }

    /** Counts a call, or throws {@link LedgerBusyException}. A refused call counts for nothing. */
    synchronized void admit(AccountId caller, List<String> origin, Instant now) {
        long present = Math.floorDiv(now.toEpochMilli(), MINUTE_MILLIS);
        if (present != minute) {
            minute = present;
            calls = new OriginShares(perMinute);
            byCaller.clear();
        }
        if (byCaller.getOrDefault(caller, 0) >= perCaller || !calls.tryTake(origin)) {
            throw new LedgerBusyException("this is asked too often; try again in a minute");
        }
        byCaller.merge(caller, 1, Integer::sum);
    }
}
