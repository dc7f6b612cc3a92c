package org.tallystick.application.internal;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;

/**
 * Background work of an application.
 *
 * @param name completes the sentence "The application cannot"
 * @param interval the delay between runs
 * @param work returns whether to run again immediately
 */
record ApplicationTask(String name, Duration interval, BooleanSupplier work) {
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /** A failed run may cost a transaction, so each failure doubles a short interval. */
    RetryPolicy retryPolicy() {
        Duration maxBackoff = interval.compareTo(MAX_BACKOFF) > 0 ? interval : MAX_BACKOFF;
        return RetryPolicy.of(
                new Backoff(interval.multipliedBy(2), maxBackoff),
                failure -> "The application cannot " + name + ": " + HandlerExceptionMapper.describe(failure)
                        + ". Retrying.");
    }

    /** Returns the loop that repeats the work, not yet started. */
    BackgroundTask toBackgroundTask(Scheduler scheduler, Executor executor) {
        return BackgroundTask.builder(retryPolicy(), scheduler, executor).build(() -> run() ? Duration.ZERO : interval);
    }

    /**
     * Runs the work, and returns whether to run again immediately. A request may revise a dossier that the task has just read.
     * That conflict is not a failure, and must not delay the remaining work.
     */
    boolean run() {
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
