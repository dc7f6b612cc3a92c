package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ServiceFuturesTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final CompletableFuture<String> response = new CompletableFuture<>();

    @Test
    void aTimeoutLeavesTheFutureToItsOtherReaders() {
        assertThatThrownBy(() -> ServiceFutures.join(response, Duration.ofMillis(1)))
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
        response.complete("late");
        assertThat(ServiceFutures.join(response, LONG)).isEqualTo("late");
    }

    @Test
    void aFailureIsTheCause() {
        IllegalStateException failure = new IllegalStateException("stopped");
        response.completeExceptionally(failure);
        assertThatThrownBy(() -> ServiceFutures.join(response, LONG)).cause().isSameAs(failure);
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> ServiceFutures.join(response, LONG)).hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
