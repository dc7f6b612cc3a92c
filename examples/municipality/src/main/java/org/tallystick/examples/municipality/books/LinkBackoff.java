package org.tallystick.examples.municipality.books;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.tallystick.support.Backoff;

/** The consecutive failures of a finance link, with exponential backoff from one second. Thread-safe. */
final class LinkBackoff {
    static final Duration MAX_DELAY = Duration.ofMinutes(5);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), MAX_DELAY);

    /** The latest of several consecutive failures, the first of which occurred at {@code since}. */
    record Streak(FinanceLinkException fault, int count, Instant since, Instant nextTry) {}

    private final InstantSource clock;
    private Optional<Streak> streak = Optional.empty();

    LinkBackoff(InstantSource clock) {
        this.clock = clock;
    }

    synchronized Optional<Streak> streak() {
        return streak;
    }

    /** Setting the clock back does not extend the delay. */
    synchronized boolean isDue() {
        Instant now = clock.instant();
        return streak.map(Streak::nextTry)
                .filter(next -> next.isAfter(now) && !next.isAfter(now.plus(MAX_DELAY)))
                .isEmpty();
    }

    synchronized void failed(FinanceLinkException fault) {
        Instant now = clock.instant();
        int earlier = streak.map(Streak::count).orElse(0);
        streak = Optional.of(new Streak(
                fault, earlier + 1, streak.map(Streak::since).orElse(now), now.plus(BACKOFF.delay(earlier + 1))));
    }

    synchronized void succeeded() {
        streak = Optional.empty();
    }

    /** Skips the current delay. */
    synchronized void retryNow() {
        streak = streak.map(last -> new Streak(last.fault(), last.count(), last.since(), clock.instant()));
    }
}
