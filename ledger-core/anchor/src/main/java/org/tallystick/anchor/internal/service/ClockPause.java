package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;

/** A wait by a clock that may jump. */
record ClockPause(Instant since, Duration length) {
    static final ClockPause NONE = new ClockPause(Instant.EPOCH, Duration.ZERO);

    /** A clock that was set back by more than the length ends the wait too, instead of prolonging it without bound. */
    boolean isOver(Instant now) {
        return Duration.between(since, now).abs().compareTo(length) >= 0;
    }
}
