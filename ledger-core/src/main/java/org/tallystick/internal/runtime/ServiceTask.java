package org.tallystick.internal.runtime;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;

/**
 * A service's background task, made of idempotent steps. A failed step is retried indefinitely with exponential backoff. One
 * thread runs the steps; the other methods may be called from any thread.
 */
public abstract class ServiceTask {
    public static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(ServiceTask.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final int MAX_PROBLEM_LENGTH = 300;

    private final InstantSource clock;
    private volatile WallClockDelay retry = WallClockDelay.NONE;
    private volatile Optional<String> problem = Optional.empty();
    private volatile long failures;

    protected ServiceTask(InstantSource clock) {
        this.clock = clock;
    }

    /** Runs one step if there is work, and returns whether it did. */
    protected abstract boolean step() throws IOException, InterruptedException;

    /** Returns the health warning for a failed step. */
    protected abstract String describe(String problem);

    /** Runs a step unless backing off after a failure; returns whether it made progress. */
    public final boolean attempt() throws InterruptedException {
        Instant startedAt = clock.instant();
        if (!retry.hasElapsed(startedAt)) {
            return false;
        }
        try {
            boolean hasMoved = step();
            retry = WallClockDelay.NONE;
            problem = Optional.empty();
            return hasMoved;
        } catch (IOException | RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            fail(e, startedAt);
            return false;
        }
    }

    /** Cancels the backoff, so that the next attempt runs immediately. */
    public void skipBackoff() {
        retry = WallClockDelay.NONE;
    }

    /** Returns the warnings that need an operator's attention. */
    public List<String> warnings(Instant now) {
        return problem.map(this::describe).stream().toList();
    }

    public final boolean isFailing() {
        return problem.isPresent();
    }

    public final long failures() {
        return failures;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    private void fail(Throwable cause, Instant startedAt) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        String shown = SafeText.line(message.substring(0, Math.min(message.length(), MAX_PROBLEM_LENGTH)));
        if (problem.isEmpty()) {
            LOG.warn("{}", describe(shown));
        }
        Duration doubled =
                retry.length().isZero() ? INITIAL_BACKOFF : retry.length().multipliedBy(2);
        retry = new WallClockDelay(startedAt, doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF);
        failures++;
        problem = Optional.of(shown);
    }
}
