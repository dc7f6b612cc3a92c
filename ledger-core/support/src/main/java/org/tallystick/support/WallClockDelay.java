package org.tallystick.support;

import java.time.Duration;
import java.time.Instant;

/**
 * A delay measured on a wall clock, which may jump.
 *
 * @param since when the delay began
 * @param length how long it lasts
 */
@Experimental
public record WallClockDelay(Instant since, Duration length) {
    /** A delay that has always elapsed. */
    public static final WallClockDelay NONE = new WallClockDelay(Instant.EPOCH, Duration.ZERO);

    /**
     * Returns whether the delay has elapsed. Setting the clock back by more than its length also ends it, so the wait stays
     * bounded.
     */
    public boolean hasElapsed(Instant now) {
        return Duration.between(since, now).abs().compareTo(length) >= 0;
    }
}
