package org.tallystick.support;

import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * How long a background task waits after a failure, and how the failure is reported. No policy stops the retries. The functions
 * are called on the thread that saw the failure, and must not block.
 *
 * @param backoff the delay before the next attempt
 * @param warning describes a failure for the node's health and the log; must escape untrusted text
 * @param tolerance returns how many consecutive failures pass without a warning, if the given one is the latest. It is not
 *     consulted for an {@link Error}, which is always reported
 * @param sanitizer returns what is logged in place of a failure, whose messages may hold personal data or untrusted text
 */
@Experimental
public record RetryPolicy(
        Backoff backoff,
        Function<Throwable, String> warning,
        ToIntFunction<Throwable> tolerance,
        UnaryOperator<Throwable> sanitizer) {
    /** Rejects null. */
    public RetryPolicy {
        Objects.requireNonNull(backoff, "backoff");
        Objects.requireNonNull(warning, "warning");
        Objects.requireNonNull(tolerance, "tolerance");
        Objects.requireNonNull(sanitizer, "sanitizer");
    }

    /** Returns a policy that reports the first failure, and logs its stack trace without messages. */
    public static RetryPolicy of(Backoff backoff, Function<Throwable, String> warning) {
        return new RetryPolicy(backoff, warning, failure -> 0, ThrottledLogger::withoutMessages);
    }

    /**
     * Like {@link #of(Backoff, Function)}, with a warning that names the task and the class of the failure.
     *
     * @param task completes "The background task that", such as "reloads the certificate"
     */
    public static RetryPolicy of(Backoff backoff, String task) {
        return of(
                backoff,
                failure -> "The background task that " + task + " fails with "
                        + failure.getClass().getName() + ". It is retried; see the log.");
    }

    /** Returns a copy with another {@link #tolerance}. */
    public RetryPolicy withTolerance(ToIntFunction<Throwable> value) {
        return new RetryPolicy(backoff, warning, value, sanitizer);
    }

    /** Returns a copy with another {@link #sanitizer}. */
    public RetryPolicy withSanitizer(UnaryOperator<Throwable> value) {
        return new RetryPolicy(backoff, warning, tolerance, value);
    }
}
