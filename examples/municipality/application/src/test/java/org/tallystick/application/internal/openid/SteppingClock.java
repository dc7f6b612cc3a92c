package org.tallystick.application.internal.openid;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that advances on demand, and by a fixed step on each read. */
final class SteppingClock extends Clock {
    private final Duration step;
    private Instant now = Instant.EPOCH;

    SteppingClock(Duration step) {
        this.step = step;
    }

    void advance(Duration time) {
        now = now.plus(time);
    }

    @Override
    public Instant instant() {
        advance(step);
        return now;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }
}
