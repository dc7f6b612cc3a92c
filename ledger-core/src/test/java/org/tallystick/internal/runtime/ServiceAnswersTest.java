package org.tallystick.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ServiceAnswersTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final CompletableFuture<String> answer = new CompletableFuture<>();

    @Test
    void aTimeoutLeavesTheFutureToItsOtherReaders() {
        assertThatThrownBy(() -> ServiceAnswers.join(answer, Duration.ofMillis(1)))
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
        answer.complete("late");
        assertThat(ServiceAnswers.join(answer, LONG)).isEqualTo("late");
    }

    @Test
    void aFailureIsTheCause() {
        IllegalStateException failure = new IllegalStateException("stopped");
        answer.completeExceptionally(failure);
        assertThatThrownBy(() -> ServiceAnswers.join(answer, LONG)).cause().isSameAs(failure);
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> ServiceAnswers.join(answer, LONG)).hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
