package org.tallystick.internal.runtime;

import java.time.Duration;
import java.time.Instant;

/** A delay measured on a wall clock, which may jump. */
public record WallClockDelay(Instant since, Duration length) {
    public static final WallClockDelay NONE = new WallClockDelay(Instant.EPOCH, Duration.ZERO);

    /**
     * Returns whether the delay has elapsed. Setting the clock back by more than its length also ends it, so the wait stays
     * bounded.
     */
    public boolean hasElapsed(Instant now) {
        return Duration.between(since, now).abs().compareTo(length) >= 0;
    }
}
