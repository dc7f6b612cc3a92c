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
 * Work of a service in steps, each of which can be repeated. One that fails is tried again after a pause that doubles, without end. One thread
 * takes the steps; any may call the other methods.
 */
public abstract class ServiceTask {
    public static final Duration MAX_RETRY = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(ServiceTask.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final int MAX_PROBLEM = 300;

    private final InstantSource clock;
    private volatile ClockPause retry = ClockPause.NONE;
    private volatile Optional<String> problem = Optional.empty();
    private volatile long failures;

    protected ServiceTask(InstantSource clock) {
        this.clock = clock;
    }

    /** Takes one step, if there is one to take, and says whether it did. */
    protected abstract boolean step() throws IOException, InterruptedException;

    /** The sentences for health about a step that has failed. */
    protected abstract String describe(String problem);

    /** Takes a step unless the last has failed too recently; says whether that changed anything. */
    public final boolean attempt() throws InterruptedException {
        Instant began = clock.instant();
        if (!retry.isOver(began)) {
            return false;
        }
        try {
            boolean hasMoved = step();
            retry = ClockPause.NONE;
            problem = Optional.empty();
            return hasMoved;
        } catch (IOException | RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            fail(e, began);
            return false;
        }
    }

    /** Lets the next attempt come at once. */
    public void hurry() {
        retry = ClockPause.NONE;
    }

    /** What needs an operator's attention. */
    public List<String> warnings(Instant now) {
        return problem.map(this::describe).stream().toList();
    }

    public final boolean isFailing() {
        return problem.isPresent();
    }

    public final long failures() {
        return failures;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts
    private void fail(Throwable cause, Instant began) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        String shown = SafeText.line(message.substring(0, Math.min(message.length(), MAX_PROBLEM)));
        if (problem.isEmpty()) {
            LOG.warn("{}", describe(shown));
        }
        Duration doubled =
                retry.length().isZero() ? FIRST_RETRY : retry.length().multipliedBy(2);
        retry = new ClockPause(began, doubled.compareTo(MAX_RETRY) < 0 ? doubled : MAX_RETRY);
        failures++;
        problem = Optional.of(shown);
    }
}
