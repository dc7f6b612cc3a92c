package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * The pauses that hold groups and accounts to their share of one worker. Only jobs that ran under contention are recorded, so
 * an idle gateway keeps no state here, and using it incurs no debt. Not thread-safe.
 *
 * <p>Each group and account has a virtual clock, which a job advances by its duration divided by the share. Its owner is paused
 * while that clock is ahead of real time. The clock stays within {@link #WINDOW} of real time, which bounds both the burst and
 * the pause. An entry is dropped once it has its full burst again, so the jobs of two windows bound the size.
 */
final class WorkerPauses {
    static final Duration WINDOW = Duration.ofSeconds(1);

    private static final long WINDOW_NANOS = WINDOW.toNanos();

    /** In the order of their last change. */
    private final Map<ClockOwner, Long> clocks = new LinkedHashMap<>();

    /** A group or an account. */
    private record ClockOwner(Tier tier, String name) implements Comparable<ClockOwner> {
        @Override
        public int compareTo(ClockOwner other) {
            return tier == other.tier ? name.compareTo(other.name) : tier.compareTo(other.tier);
        }
    }

    /** Records a job that has just ended, of a group or account that was entitled to a share of the worker. */
    void record(Tier tier, String name, double share, long spentNanos, long nowNanos) {
        if (share >= 1) {
            return;
        }
        ClockOwner owner = new ClockOwner(tier, name);
        Long clock = clocks.remove(owner);
        long fullBurstNanos = -spentNanos - WINDOW_NANOS;
        long aheadNanos = clock == null ? fullBurstNanos : Math.max(clock - nowNanos, fullBurstNanos);
        clocks.put(owner, nowNanos + Math.min(aheadNanos + (long) (spentNanos / share), WINDOW_NANOS));
    }

    /** Whether a payer or its group must wait. */
    boolean isPaused(GatewayPayer payer, long nowNanos) {
        dropExpired(nowNanos);
        return !clocks.isEmpty()
                && (isAhead(payer.tier(), payer.widestGroup(), nowNanos)
                        || isAhead(payer.tier(), payer.client(), nowNanos));
    }

    /** Returns the time until the next pause ends; empty if nobody is paused. */
    OptionalLong nanosUntilNextEnd(long nowNanos) {
        return clocks.values().stream()
                .mapToLong(clock -> clock - nowNanos)
                .filter(aheadNanos -> aheadNanos > 0)
                .min();
    }

    private boolean isAhead(Tier tier, String name, long nowNanos) {
        Long clock = clocks.get(new ClockOwner(tier, name));
        return clock != null && clock - nowNanos > 0;
    }

    private void dropExpired(long nowNanos) {
        Iterator<Long> oldestFirst = clocks.values().iterator();
        while (oldestFirst.hasNext() && nowNanos - oldestFirst.next() > WINDOW_NANOS) {
            oldestFirst.remove();
        }
    }
}
