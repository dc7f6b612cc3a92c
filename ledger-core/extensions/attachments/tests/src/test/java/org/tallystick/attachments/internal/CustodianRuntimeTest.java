package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.common.runtime.SystemRuntime;

class CustodianRuntimeTest {

    private static final Duration LONG_WAIT = Duration.ofSeconds(60);

    @Test
    void closingFailsOpenAndLaterRequestsAndRunsNoFurtherTask() {
        SimulatedTime time = new SimulatedTime();
        CustodianRuntime runtime = time.runtime();
        AtomicInteger ran = new AtomicInteger();
        CompletableFuture<Void> open =
                runtime.request(() -> runtime.delay(Duration.ofSeconds(1)).thenRun(ran::incrementAndGet));
        runtime.workers().execute(ran::incrementAndGet);

        runtime.close();
        runtime.workers().execute(ran::incrementAndGet);
        time.pass(LONG_WAIT);

        assertThat(ran).hasValue(0);
        assertThat(SimulatedTime.failureOf(open)).isInstanceOf(LedgerClosedException.class);
        assertThatThrownBy(() -> runtime.await(IoFutures::done)).isInstanceOf(LedgerClosedException.class);
        assertThatThrownBy(runtime::requireOpen).isInstanceOf(LedgerClosedException.class);
    }

    @Test
    void awaitingThrowsWhatTheWorkHasThrown() {
        CustodianRuntime runtime = new SimulatedTime().runtime();
        for (Throwable thrown :
                List.of(new IOException("disk"), new IllegalStateException("bug"), new Error("memory"))) {
            assertThatThrownBy(() -> runtime.await(() -> IoFutures.done().thenCompose(done -> failedFuture(thrown))))
                    .isSameAs(thrown);
        }
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        CustodianRuntime runtime = new SimulatedTime().runtime();
        Thread.currentThread().interrupt();
        Throwable thrown = catchThrowable(() -> runtime.await(CompletableFuture::new));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(thrown).hasMessage("interrupted");
    }

    @Test
    void closingWaitsForATaskThatHasStartedButNotForTheOneThatCloses() throws Exception {
        try (SystemRuntime threads = new SystemRuntime("test", (thread, thrown) -> {})) {
            CustodianRuntime runtime = new CustodianRuntime(threads);
            CompletableFuture<Void> begun = new CompletableFuture<>();
            CompletableFuture<Void> failedByClose = runtime.request(CompletableFuture::new);
            AtomicBoolean hasWritten = new AtomicBoolean();
            runtime.newThread("writer").execute(() -> {
                begun.complete(null);
                failedByClose.exceptionally(closing -> null).join();
                hasWritten.set(true);
            });

            CompletableFuture<Boolean> writtenAtClose = begun.thenApplyAsync(
                    nothing -> {
                        runtime.close();
                        return hasWritten.get();
                    },
                    runtime.newThread("closer"));

            assertThat(writtenAtClose.get(LONG_WAIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }
}
