package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;

class IoThreadTest {
    private final NodeRuntime runtime = new SystemRuntime("timers", (thread, thrown) -> {});
    private final IoThread port = new IoThread("timers-io", runtime, true);

    @AfterEach
    void stop() {
        port.execute(port::stop);
        port.join();
        runtime.close();
    }

    private static void failATimerOf(IoThread io) {
        io.schedule(Duration.ZERO, () -> {
                    throw new IllegalStateException();
                })
                .syncUninterruptibly();
    }

    @Test
    @Timeout(60)
    void batchedTasksWaitForTheIntervalOrForAnUrgentOne() {
        Inbox inbox = new Inbox(port, new ByteBudget(1_000).share(), Duration.ofHours(1));
        CompletableFuture<Void> first = new CompletableFuture<>();
        inbox.offerBatched(1, () -> first.complete(null));
        first.join();
        port.await(() -> {});

        List<String> done = new CopyOnWriteArrayList<>();
        inbox.offerBatched(1, () -> done.add("batched"));
        port.await(() -> {});
        assertThat(done).isEmpty();
        inbox.offer(1, () -> done.add("urgent"));
        port.await(() -> {});
        assertThat(done).containsExactly("batched", "urgent");
    }

    @Test
    @Timeout(60)
    void everyBatchedTaskRunsWithoutFurtherTraffic() {
        Inbox inbox = new Inbox(port, new ByteBudget(1_000).share(), Duration.ofMillis(2));
        for (int i = 0; i < 50; i++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            inbox.offerBatched(1, () -> done.complete(null));
            done.join();
        }
    }

    @Test
    void aFailedTimerIsAWarningOfItsLedgerOrOfAllOnItsPort() {
        IoThread first = port.forLedger(runtime);
        IoThread second = port.forLedger(runtime);

        failATimerOf(first);
        assertThat(first.warnings()).singleElement().asString().contains("timers-io", "IllegalStateException");
        assertThat(second.warnings()).isEmpty();

        failATimerOf(port);
        assertThat(second.warnings()).hasSize(1);
    }

    @Test
    void anErrorInATaskOfThePortIsAWarningOfItsLedgers() {
        port.await(() -> {
            throw new OutOfMemoryError("simulated");
        });

        assertThat(port.forLedger(runtime).warnings())
                .singleElement()
                .asString()
                .contains("OutOfMemoryError");
    }

    @Test
    void aLoopHasAWarningOnlyUntilItRecovers() {
        CompletableFuture<List<String>> afterFailure = new CompletableFuture<>();
        CompletableFuture<List<String>> afterRecovery = new CompletableFuture<>();
        IoThread ledger = port.forLedger(runtime);
        AtomicInteger rounds = new AtomicInteger();
        Duration interval = Duration.ofMillis(1);

        port.backgroundTask("counts", interval).startPeriodic(interval, () -> {
            switch (rounds.incrementAndGet()) {
                case 1 -> throw new IllegalStateException();
                case 2 -> afterFailure.complete(ledger.warnings());
                default -> afterRecovery.complete(ledger.warnings());
            }
        });

        assertThat(afterFailure.join()).singleElement().asString().contains("counts", "It is retried");
        assertThat(afterRecovery.join()).isEmpty();
    }
}
