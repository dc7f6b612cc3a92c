package org.tallystick.internal.mempool;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.contract.members.Payer;
import org.tallystick.model.AccountId;

/**
 * The places of transactions that were verified and left the mempool without becoming final. No quota pays for their
 * signatures, so their places stay taken and come free at a fixed rate. That rate bounds the work which a payer can cause
 * free of charge. A sender whose calls expired in an outage loses little: each place that comes free carries one call after
 * another. Guarded by the mempool.
 */
final class UnpaidPlaces {
    private static final long MS_PER_PLACE_OF_PAYER = 10;

    /** Slower, so that a few accounts cannot keep the places of their whole organisation taken. */
    private static final long MS_PER_PLACE_OF_SENDER = 40;

    /** For how long a sender stays known after its last place has come free. */
    private static final long REMEMBER_MS = 60_000;

    /** Beyond this number of known senders, no sender counts as blameless. */
    private static final int MAX_SENDERS = 10_000;

    private record Sender(Payer payer, AccountId account) {}

    // Both maps hold the time at which the last place comes free.
    private final Map<Payer, Long> payers = new HashMap<>();
    private final Map<Sender, Long> senders = new HashMap<>();
    private long now;
    private long nextSweep = Long.MIN_VALUE;

    /** Sets the present, in milliseconds on a clock that never jumps. */
    void advanceTo(long time) {
        now = time;
        if (time >= nextSweep) {
            nextSweep = time + REMEMBER_MS;
            payers.values().removeIf(freeAt -> freeAt <= time);
            senders.values().removeIf(freeAt -> freeAt + REMEMBER_MS <= time);
        }
    }

    void add(Payer payer, AccountId account) {
        Sender sender = new Sender(payer, account);
        payers.put(payer, now + millisLeft(payers.get(payer)) + MS_PER_PLACE_OF_PAYER);
        senders.put(sender, now + millisLeft(senders.get(sender)) + MS_PER_PLACE_OF_SENDER);
    }

    boolean isEmpty() {
        return senders.isEmpty();
    }

    long of(Payer payer) {
        return millisLeft(payers.get(payer)) / MS_PER_PLACE_OF_PAYER;
    }

    long of(Payer payer, AccountId account) {
        return millisLeft(senders.get(new Sender(payer, account))) / MS_PER_PLACE_OF_SENDER;
    }

    /** Whether an account has left nothing unpaid lately. */
    boolean isBlameless(Payer payer, AccountId account) {
        return senders.size() < MAX_SENDERS && !senders.containsKey(new Sender(payer, account));
    }

    private long millisLeft(Long freeAtOrNull) {
        return freeAtOrNull == null ? 0 : Math.max(0, freeAtOrNull - now);
    }
}
