package org.tallystick.internal.node.mempool;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.contract.Payer;
import org.tallystick.model.AccountId;
import org.tallystick.support.internal.KeyedRateLimiter;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Leaky bucket for the slots of verified transactions that left the mempool without becoming final. No quota pays for their
 * verification, so their slots stay occupied and are released at a fixed rate, which limits the unpaid work per payer. A sender
 * whose calls expired in an outage loses little, since each released slot can be reused for successive calls. Guarded by the
 * mempool.
 *
 * <p>{@code HostileMemberTest.fewCallsThatNeverBecomeFinalAreVerified} fails without it.
 */
final class UnpaidSlots {
    private static final RateLimit PAYER_RELEASE_RATE = RateLimit.perSecond(100);

    /** Slower, so that a few accounts cannot occupy all slots of their organisation. */
    private static final RateLimit SENDER_RELEASE_RATE = RateLimit.perSecond(25);

    /** How long a sender is tracked after its last slot is released. */
    private static final long SENDER_RETENTION_NANOS = Duration.ofMinutes(1).toNanos();

    /** Above this number of tracked senders, no sender counts as having a clean record. */
    private static final int MAX_SENDERS = 10_000;

    private record Sender(Payer payer, AccountId account) {}

    // A used token is an occupied slot.
    private final KeyedRateLimiter<Payer> payers = new KeyedRateLimiter<>(PAYER_RELEASE_RATE);
    private final Map<Sender, RateLimiter> senders = new HashMap<>();
    private long nowNanos;
    private long nextSweep = Long.MIN_VALUE;

    /** Sets the current time, in monotonic milliseconds. */
    void advanceTo(long time) {
        nowNanos = TimeUnit.MILLISECONDS.toNanos(time);
        if (nowNanos >= nextSweep) {
            nextSweep = nowNanos + SENDER_RETENTION_NANOS;
            senders.values().removeIf(slots -> slots.isFull(nowNanos - SENDER_RETENTION_NANOS));
        }
    }

    void add(Payer payer, AccountId account) {
        payers.acquire(payer, 1, nowNanos);
        senders.computeIfAbsent(new Sender(payer, account), absent -> new RateLimiter(SENDER_RELEASE_RATE))
                .acquire(1, nowNanos);
    }

    boolean isEmpty() {
        return senders.isEmpty();
    }

    long of(Payer payer) {
        return payers.used(payer, nowNanos);
    }

    long of(Payer payer, AccountId account) {
        RateLimiter slots = senders.get(new Sender(payer, account));
        return slots == null ? 0 : slots.used(nowNanos);
    }

    /** Returns whether an account has had no unpaid transactions recently. */
    boolean hasCleanRecord(Payer payer, AccountId account) {
        return senders.size() < MAX_SENDERS && !senders.containsKey(new Sender(payer, account));
    }
}
