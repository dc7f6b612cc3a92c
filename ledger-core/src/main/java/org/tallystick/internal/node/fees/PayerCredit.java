package org.tallystick.internal.node.fees;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.model.AccountId;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Limits the unpaid work that funded accounts can cause with transactions that are verified and then expire, are replaced, or
 * lose their funding. A payer's credit is a number of pending transactions. It starts small, increases by one per paid
 * transaction, and decreases by one per unpaid one, so each fee buys a bounded amount of unpaid work. Guarded by the mempool.
 * Times are monotonic milliseconds.
 */
final class PayerCredit {
    static final int INITIAL_CREDIT = 16;

    private static final int MAX_CREDIT = 2_000;
    private static final int MAX_PAYERS = 20_000;

    /** A payer below the initial credit regains one per interval, so an outage does not lock it out for long. */
    private static final long MS_PER_CREDIT = 4_000;

    /** Above this rate of unpaid transactions, the node is under pressure. The maximum debt is repaid within a minute. */
    private static final RateLimit UNPAID_LIMIT =
            RateLimit.perSecond(500).withBurst(1_000).withMaxDebt(29_000);

    private record Credit(long value, long since) {}

    private final Map<AccountId, Credit> credits = new LinkedHashMap<>(); // least recently updated first
    private final RateLimiter unpaid = new RateLimiter(UNPAID_LIMIT);
    private long now;

    void advanceTo(long time) {
        now = time;
    }

    long of(AccountId payer) {
        Credit known = credits.get(payer);
        if (known == null) {
            return INITIAL_CREDIT;
        }
        return Math.max(known.value(), Math.min(INITIAL_CREDIT, known.value() + (now - known.since()) / MS_PER_CREDIT));
    }

    void recordPaid(AccountId payer) {
        set(payer, Math.min(MAX_CREDIT, of(payer) + 1));
    }

    void recordUnpaid(AccountId payer) {
        set(payer, Math.max(0, of(payer) - 1));
        unpaid.acquire(1, TimeUnit.MILLISECONDS.toNanos(now));
    }

    /** Returns whether many transactions, across all payers, were recently removed unpaid. */
    boolean isUnderPressure() {
        return unpaid.delayNanos(TimeUnit.MILLISECONDS.toNanos(now)) > 0;
    }

    private void set(AccountId payer, long value) {
        credits.remove(payer);
        credits.put(payer, new Credit(value, now));
        if (credits.size() > MAX_PAYERS) {
            credits.remove(credits.keySet().iterator().next());
        }
    }
}
