package org.tallystick.examples.municipality;

import java.time.Duration;
import java.time.Instant;
import org.tallystick.application.Kit;

/** Delays by {@link Kit#hostTime}, which goes back when the clock is corrected. */
public final class HostDelays {
    private HostDelays() {}

    /** Whether a delay has elapsed. Setting the clock back by more than its length also ends it. */
    public static boolean hasElapsed(Instant since, Duration length, Instant now) {
        return Duration.between(since, now).abs().compareTo(length) >= 0;
    }
}
