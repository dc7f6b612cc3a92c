package org.tallystick.internal.mempool;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.contract.members.Payer;
import org.tallystick.model.AccountId;

/**
 * Leaky bucket for the slots of verified transactions that left the mempool without becoming final. No quota pays for their
 * verification, so their slots stay occupied and are released at a fixed rate, which limits the unpaid work per payer. A sender
 * whose calls expired in an outage loses little, since each released slot can be reused for successive calls. Guarded by the
 * mempool.
 */
final class UnpaidSlots {
    private static final long MS_PER_PAYER_SLOT = 10;

    /** Slower, so that a few accounts cannot occupy all slots of their organisation. */
    private static final long MS_PER_SENDER_SLOT = 40;

    /** How long a sender is tracked after its last slot is released. */
    private static final long SENDER_RETENTION_MS = 60_000;

    /** Above this number of tracked senders, no sender counts as having a clean record. */
    private static final int MAX_SENDERS = 10_000;

    private record Sender(Payer payer, AccountId account) {}

    // Both maps hold the time at which the last slot is released.
    private final Map<Payer, Long> payers = new HashMap<>();
    private final Map<Sender, Long> senders = new HashMap<>();
    private long now;
    private long nextSweep = Long.MIN_VALUE;

    /** Sets the current time, in monotonic milliseconds. */
    void advanceTo(long time) {
        now = time;
        if (time >= nextSweep) {
            nextSweep = time + SENDER_RETENTION_MS;
            payers.values().removeIf(freeAt -> freeAt <= time);
            senders.values().removeIf(freeAt -> freeAt + SENDER_RETENTION_MS <= time);
        }
    }

    void add(Payer payer, AccountId account) {
        Sender sender = new Sender(payer, account);
        payers.put(payer, now + millisLeft(payers.get(payer)) + MS_PER_PAYER_SLOT);
        senders.put(sender, now + millisLeft(senders.get(sender)) + MS_PER_SENDER_SLOT);
    }

    boolean isEmpty() {
        return senders.isEmpty();
    }

    long of(Payer payer) {
        return millisLeft(payers.get(payer)) / MS_PER_PAYER_SLOT;
    }

    long of(Payer payer, AccountId account) {
        return millisLeft(senders.get(new Sender(payer, account))) / MS_PER_SENDER_SLOT;
    }

    /** Returns whether an account has had no unpaid transactions recently. */
    boolean hasCleanRecord(Payer payer, AccountId account) {
        return senders.size() < MAX_SENDERS && !senders.containsKey(new Sender(payer, account));
    }

    private long millisLeft(Long freeAtOrNull) {
        return freeAtOrNull == null ? 0 : Math.max(0, freeAtOrNull - now);
    }
}
