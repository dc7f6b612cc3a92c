package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureTrackerTest {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final RetryPolicy POLICY = RetryPolicy.of(BACKOFF, "counts");

    @Test
    void theDefaultWarningNamesTheCauseAndHidesItsMessage() {
        FailureTracker tracker = new FailureTracker(POLICY);

        tracker.recordFailure(new CompletionException(new IOException("a secret path")));

        assertThat(tracker.warning())
                .contains(
                        "The background task that counts fails with java.io.IOException. It is retried; see the log.");
    }

    @Test
    void toleratedFailuresBackOffWithoutAWarning() {
        FailureTracker tracker = new FailureTracker(POLICY.withTolerance(failure -> 2));

        tracker.recordFailure(new IOException());
        tracker.recordFailure(new IOException());
        assertThat(tracker.warning()).isEmpty();
        assertThat(tracker.retryDelay()).hasSeconds(2);

        tracker.recordFailure(new IOException());
        assertThat(tracker.warning()).isPresent();

        tracker.recordSuccess();
        assertThat(tracker.warning()).isEmpty();
        assertThat(tracker.retryDelay()).isZero();
        assertThat(tracker.totalFailures()).isEqualTo(3);
    }

    @Test
    void anErrorIsNeverTolerated() {
        FailureTracker tracker = new FailureTracker(POLICY.withTolerance(failure -> Integer.MAX_VALUE));

        tracker.recordFailure(new StackOverflowError());

        assertThat(tracker.warning()).isPresent();
    }

    @Test
    void aPolicyThatThrowsStillGivesAWarning() {
        FailureTracker tracker = new FailureTracker(RetryPolicy.of(BACKOFF, failure -> {
            throw new IllegalStateException();
        }));

        tracker.recordFailure(new IOException());

        assertThat(tracker.warning().orElseThrow()).contains("java.io.IOException");
    }

    @Test
    void anAttemptRecordsErrorsAndPropagatesInterrupts() throws InterruptedException {
        FailureTracker tracker = new FailureTracker(POLICY);

        assertThatThrownBy(() -> tracker.attempt(() -> {
                    Thread.currentThread().interrupt();
                    throw new IOException();
                }))
                .isInstanceOf(InterruptedException.class);
        assertThat(tracker.isFailing()).isFalse();

        assertThat(tracker.attempt(() -> {
                    throw new NoClassDefFoundError();
                }))
                .isEmpty();
        assertThat(tracker.isFailing()).isTrue();
        assertThat(tracker.attempt(() -> 7)).contains(7);
        assertThat(tracker.isFailing()).isFalse();
    }

    @Test
    void theLoggedCopyHasNoMessagesAndEndsOnACycle() {
        Exception inner = new IOException("secret");
        Exception outer = new IllegalStateException("secret", inner);
        inner.initCause(outer);

        Throwable copy = ThrottledLogger.withoutMessages(outer);

        assertThat(copy.getStackTrace()).isEqualTo(outer.getStackTrace());
        for (Throwable link = copy; link != null; link = link.getCause()) {
            assertThat(link.getMessage()).startsWith("java.").doesNotContain("secret");
        }
    }
}
