package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.model.PublicKey;

/**
 * Tracks slow custodians with a leaky bucket. A custodian that responds just before each timeout never fails and could occupy a
 * thread indefinitely. Wait time therefore accrues as a debt that drains over time, and a custodian in debt is tried last or
 * skipped. Thread-safe.
 */
final class SlowCustodianTracker {
    /** Responses within this time accrue no debt. */
    private static final long FREE_NANOS = Duration.ofMillis(250).toNanos();

    private static final int DEBT_FACTOR = 4;
    private static final long TOLERATED_NANOS = Duration.ofSeconds(8).toNanos();
    private static final long MAX_DEBT_NANOS = Duration.ofSeconds(30).toNanos();

    private final LongSupplier nanoTime;
    private final Map<PublicKey, Long> repaidAt = new HashMap<>();

    SlowCustodianTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records the completion or failure of a request sent at the given time, in nanoseconds. */
    synchronized void recordLatency(PublicKey custodian, long sentAt) {
        long now = nanoTime.getAsLong();
        long excess = now - sentAt - FREE_NANOS;
        if (excess > 0) {
            long debt = Math.max(0, repaidAt.getOrDefault(custodian, now) - now) + DEBT_FACTOR * excess;
            repaidAt.put(custodian, now + Math.min(debt, MAX_DEBT_NANOS));
        }
    }

    /** Returns the custodians that are currently considered slow. */
    synchronized Set<PublicKey> currentlySlow() {
        long now = nanoTime.getAsLong();
        repaidAt.values().removeIf(at -> at - now <= 0);
        return repaidAt.keySet().stream()
                .filter(custodian -> repaidAt.get(custodian) - now > TOLERATED_NANOS)
                .collect(Collectors.toSet());
    }
}
