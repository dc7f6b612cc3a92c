package org.tallystick.examples.municipality.books;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** When to try again after faults in a row: after a second, and then twice as long each time. Safe for use by several threads. */
final class Backoff {
    static final Duration LONGEST = Duration.ofMinutes(5);

    private static final int MAX_DOUBLINGS = 10;

    /** The last fault of some in a row, the first of which was at {@code since}. */
    record Streak(LinkFault fault, int count, Instant since, Instant nextTry) {}

    private final InstantSource clock;
    private Optional<Streak> streak = Optional.empty();

    Backoff(InstantSource clock) {
        this.clock = clock;
    }

    synchronized Optional<Streak> streak() {
        return streak;
    }

    /** A clock that was set back does not prolong the pause. */
    synchronized boolean isDue() {
        Instant now = clock.instant();
        return streak.map(Streak::nextTry)
                .filter(next -> next.isAfter(now) && !next.isAfter(now.plus(LONGEST)))
                .isEmpty();
    }

    synchronized void failed(LinkFault fault) {
        Instant now = clock.instant();
        int earlier = streak.map(Streak::count).orElse(0);
        long seconds = Math.min(1L << Math.min(earlier, MAX_DOUBLINGS), LONGEST.toSeconds());
        streak = Optional.of(
                new Streak(fault, earlier + 1, streak.map(Streak::since).orElse(now), now.plusSeconds(seconds)));
    }

    synchronized void succeeded() {
        streak = Optional.empty();
    }

    /** Ends the present pause. */
    synchronized void hurry() {
        streak = streak.map(last -> new Streak(last.fault(), last.count(), last.since(), clock.instant()));
    }
}
