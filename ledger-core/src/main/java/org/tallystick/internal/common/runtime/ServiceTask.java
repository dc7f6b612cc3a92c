package org.tallystick.internal.common.runtime;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.tallystick.model.SafeText;
import org.tallystick.support.Backoff;
import org.tallystick.support.FailureTracker;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.WallClockDelay;

/**
 * A service's work, made of idempotent steps, whose backoff is measured on the host's clock. {@link ServiceThreads} polls it. One
 * thread at a time runs the steps; the other methods may be called from any thread.
 */
public abstract class ServiceTask {
    public static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), MAX_BACKOFF);
    private static final int MAX_PROBLEM_LENGTH = 300;

    private final InstantSource clock;
    private final FailureTracker failures =
            new FailureTracker(RetryPolicy.of(BACKOFF, failure -> describe(problemOf(failure))));
    private volatile WallClockDelay retry = WallClockDelay.NONE;

    protected ServiceTask(InstantSource clock) {
        this.clock = clock;
    }

    /** Runs one step if there is work, and returns whether it did. */
    protected abstract boolean step() throws IOException, InterruptedException;

    /** Returns the health finding for a failed step. */
    protected abstract String describe(String problem);

    /** Runs a step unless backing off after a failure; returns whether it made progress. */
    public final boolean attempt() throws InterruptedException {
        Instant startedAt = clock.instant();
        if (!retry.hasElapsed(startedAt)) {
            return false;
        }
        boolean hasMoved = failures.attempt(this::step).orElse(false);
        retry = new WallClockDelay(startedAt, failures.retryDelay());
        return hasMoved;
    }

    /** Cancels the backoff, so that the next attempt runs immediately. */
    public void skipBackoff() {
        retry = WallClockDelay.NONE;
    }

    /** Returns the warnings that need an operator's attention. */
    public List<String> warnings(Instant now) {
        return failures.warning().stream().toList();
    }

    public final boolean isFailing() {
        return failures.isFailing();
    }

    public final long failures() {
        return failures.totalFailures();
    }

    private static String problemOf(Throwable cause) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return SafeText.line(message.substring(0, Math.min(message.length(), MAX_PROBLEM_LENGTH)));
    }
}
