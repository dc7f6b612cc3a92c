package org.tallystick.support;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.tallystick.support.internal.Throwables;

/**
 * Applies a {@link RetryPolicy} to the outcomes of repeated work. Each {@link BackgroundTask} has one. Use one directly for each
 * item of a round, so that a failing item neither delays nor hides the others.
 *
 * <ul>
 *   <li>Every {@link Throwable} counts as a failure, including an {@link Error}.
 *   <li>Consecutive failures beyond the policy's tolerance raise a {@linkplain #warning() warning}, which the next success clears.
 *   <li>Those failures are logged at WARN with a {@link ThrottledLogger}, and tolerated ones at DEBUG. On a thread without a
 *       {@link LogScope}, each kind of failure is logged once until the next success.
 * </ul>
 *
 * <p>One thread at a time records outcomes. Any thread may read the state.
 */
@Experimental
public final class FailureTracker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(FailureTracker.class);

    private final RetryPolicy policy;

    private volatile Optional<String> warning = Optional.empty();
    private volatile int consecutiveFailures;
    private volatile long totalFailures;
    private Optional<ThrottledLogger> failureLog = Optional.empty(); // until the next success

    /** Creates a tracker that has seen no failure. */
    public FailureTracker(RetryPolicy policy) {
        this.policy = Objects.requireNonNull(policy, "policy");
    }

    /**
     * Runs work on this thread and records its outcome.
     *
     * @return the result of the work, which must not be null; empty if it failed
     * @throws InterruptedException if the work failed because the thread was interrupted; nothing is recorded
     */
    public <T> Optional<T> attempt(Callable<T> work) throws InterruptedException {
        try {
            Optional<T> result = Optional.of(work.call());
            recordSuccess();
            return result;
        } catch (InterruptedException e) {
            throw e;
        } catch (Throwable e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            recordFailure(e);
            return Optional.empty();
        }
    }

    /** Clears the warning and resets the backoff. */
    public void recordSuccess() {
        consecutiveFailures = 0;
        warning = Optional.empty();
        failureLog = Optional.empty();
    }

    /** Counts, reports and logs a failure. If the policy's functions throw, the warning names the class of the failure. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    public void recordFailure(Throwable failure) {
        Throwable cause = Throwables.unwrap(failure);
        consecutiveFailures = Math.min(consecutiveFailures, Integer.MAX_VALUE - 2) + 1;
        totalFailures++;
        try {
            report(cause);
        } catch (RuntimeException | Error e) {
            warning = Optional.of(
                    "A background task fails with " + cause.getClass().getName() + ". It is retried.");
            LOG.warn("a failure of a background task cannot be reported", ThrottledLogger.withoutMessages(e));
        }
    }

    private void report(Throwable cause) {
        if (cause instanceof Error || consecutiveFailures > policy.tolerance().applyAsInt(cause)) {
            String text = policy.warning().apply(cause);
            warning = Optional.of(text);
            failureLog = failureLog.or(() -> Optional.of(LOG.forAnyThread(() -> 0))); // a tracker has no clock
            failureLog.get().warn("{}", text, policy.sanitizer().apply(cause));
        } else if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "a background task failed, and is retried",
                    policy.sanitizer().apply(cause));
        }
    }

    /** Returns the delay before the next attempt; zero unless the last one failed. */
    public Duration retryDelay() {
        return policy.backoff().delay(consecutiveFailures);
    }

    /** Returns the text for the node's health; empty unless the work keeps failing. */
    public Optional<String> warning() {
        return warning;
    }

    /** Returns whether the last attempt failed, even if that is still tolerated. */
    public boolean isFailing() {
        return consecutiveFailures > 0;
    }

    /** Returns the number of failures since this tracker was created. */
    public long totalFailures() {
        return totalFailures;
    }
}
