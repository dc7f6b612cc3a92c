package org.tallystick.application.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A background task that repeats on its own thread until interrupted. Failures are reported and retried with exponential backoff. */
final class ApplicationTask implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationTask.class);
    private static final int MAX_DOUBLINGS = 16;
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    private final String name;
    private final Duration interval;
    private final BooleanSupplier work;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile Optional<String> problem = Optional.empty();
    private int failures; // consecutive; confined to the task's thread

    /**
     * @param name completes the sentence "The application cannot"
     * @param work returns whether to run again immediately
     */
    ApplicationTask(String name, Duration interval, BooleanSupplier work) {
        this.name = name;
        this.interval = interval;
        this.work = work;
    }

    /** Cuts the current or next delay short. */
    void wake() {
        wakeUps.release();
    }

    /** Returns a health warning if the last attempt failed. */
    Optional<String> warning() {
        return problem.map(text -> "The application cannot " + name + ": " + text + ". Retrying.");
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (wakeUps.tryAcquire(nextDelay().toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
                if (attempt()) {
                    wake();
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failed attempt may cost a transaction, so each failure doubles a short interval. */
    Duration nextDelay() {
        Duration doubled = interval.multipliedBy(1L << failures);
        Duration maxBackoff = interval.compareTo(MAX_BACKOFF) > 0 ? interval : MAX_BACKOFF;
        return doubled.compareTo(maxBackoff) < 0 ? doubled : maxBackoff;
    }

    /** Runs the work once, and returns whether to run again immediately. */
    boolean attempt() {
        try {
            boolean hasMore = runRetryingConflict();
            failures = 0;
            problem = Optional.empty();
            return hasMore;
        } catch (RuntimeException e) {
            Optional<String> next = Optional.of(HandlerExceptionMapper.describe(e));
            if (!next.equals(problem) && !Thread.currentThread().isInterrupted()) {
                LOG.warn("the application cannot {}: {}", name, next.get(), HandlerExceptionMapper.withoutMessages(e));
            }
            problem = next;
            failures = Math.min(failures + 1, MAX_DOUBLINGS);
            return false;
        }
    }

    /**
     * A request may revise a dossier that the task has just read. That conflict is not a failure, and must not delay the
     * remaining work.
     */
    private boolean runRetryingConflict() {
        try {
            return work.getAsBoolean();
        } catch (RuntimeException e) {
            if (!VersionConflicts.isConflict(e)) {
                throw e;
            }
            return work.getAsBoolean();
        }
    }
}
