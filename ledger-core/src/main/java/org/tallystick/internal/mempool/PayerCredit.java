package org.tallystick.internal.mempool;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.AccountId;

/**
 * Bounds the work that accounts with funds can cause without paying: by transactions that are verified, and then expire, are
 * replaced, or lose their cover to one transfer. A payer's credit is a number of pending transactions. It starts small, grows
 * by one with each that is paid, and shrinks by one with each that is not. So a fee buys a bounded number of unpaid ones.
 * Guarded by the mempool. Times are milliseconds on a clock that never jumps.
 */
final class PayerCredit {
    static final int FIRST_CREDIT = 16;

    private static final int MAX_CREDIT = 2_000;
    private static final int MAX_PAYERS = 20_000;

    /** A payer below the first credit regains one in this time, so an outage locks none out for long. */
    private static final long MS_PER_CREDIT = 4_000;

    /** The node bears an unpaid transaction in this time, and a burst of {@link #BURST_MS}, without strain. */
    private static final long MS_PER_UNPAID = 2;

    private static final long BURST_MS = 2_000;
    private static final long MAX_STRAIN_MS = 60_000;

    private record Credit(long value, long since) {}

    private final Map<AccountId, Credit> credits = new LinkedHashMap<>(); // the least recently changed first
    private long now;
    private long strainedUntil = Long.MIN_VALUE;

    void advanceTo(long time) {
        now = time;
    }

    long of(AccountId payer) {
        Credit known = credits.get(payer);
        if (known == null) {
            return FIRST_CREDIT;
        }
        return Math.max(known.value(), Math.min(FIRST_CREDIT, known.value() + (now - known.since()) / MS_PER_CREDIT));
    }

    void paid(AccountId payer) {
        set(payer, Math.min(MAX_CREDIT, of(payer) + 1));
    }

    void leftUnpaid(AccountId payer) {
        set(payer, Math.max(0, of(payer) - 1));
        strainedUntil = Math.min(now + MAX_STRAIN_MS, Math.max(now, strainedUntil) + MS_PER_UNPAID);
    }

    /** Whether many transactions, of any payers, have left unpaid lately. */
    boolean isStrained() {
        return strainedUntil > now + BURST_MS;
    }

    private void set(AccountId payer, long value) {
        credits.remove(payer);
        credits.put(payer, new Credit(value, now));
        if (credits.size() > MAX_PAYERS) {
            credits.remove(credits.keySet().iterator().next());
        }
    }
}
