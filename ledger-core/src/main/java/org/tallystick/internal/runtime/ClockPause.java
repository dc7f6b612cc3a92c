package org.tallystick.internal.runtime;

import java.time.Duration;
import java.time.Instant;

/** A wait by a clock that may jump. */
public record ClockPause(Instant since, Duration length) {
    public static final ClockPause NONE = new ClockPause(Instant.EPOCH, Duration.ZERO);

    /** A clock that was set back by more than the length ends the wait too, instead of prolonging it without bound. */
    public boolean isOver(Instant now) {
        return Duration.between(since, now).abs().compareTo(length) >= 0;
    }
}
