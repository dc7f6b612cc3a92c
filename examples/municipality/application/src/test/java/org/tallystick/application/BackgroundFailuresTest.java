package org.tallystick.application;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/** Failures of background work reach the health of a real node. */
@Tag("slow")
class BackgroundFailuresTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicBoolean fails = new AtomicBoolean();

    @TempDir
    private Path directory;

    private void work() {
        if (fails.get()) {
            throw new StackOverflowError();
        }
    }

    @Test
    void aFailingTaskIsAWarningUntilItSucceeds() {
        try (Ledger ledger = Town.node(directory).open();
                NodeRuntime runtime = ledger.operations().newRuntime("archive")) {
            Backoff backoff = new Backoff(Duration.ofMillis(10), Duration.ofSeconds(1));
            BackgroundTask task = BackgroundTask.builder(
                            RetryPolicy.of(backoff, "archives"), runtime, runtime.serial("task"))
                    .reportTo(ledger.operations().taskWarnings())
                    .startPeriodic(Duration.ofMillis(10), this::work);

            assertWarnsWhileFailing(
                    ledger, "The background task that archives fails with java.lang.StackOverflowError");
            task.close();
        }
    }

    @Test
    void anExceptionThatEscapesATaskOfAServiceIsAWarning() {
        try (Ledger ledger = Town.node(directory).open();
                NodeRuntime runtime = ledger.operations().newRuntime("archive")) {
            fails.set(true);

            runtime.schedule(Duration.ZERO, this::work);

            awaitWarning(ledger, "ended with java.lang.StackOverflowError and is not retried", true);
        }
    }

    private void assertWarnsWhileFailing(Ledger ledger, String text) {
        fails.set(true);
        awaitWarning(ledger, text, true);
        fails.set(false);
        awaitWarning(ledger, text, false);
    }

    private static void awaitWarning(Ledger ledger, String text, boolean isExpected) {
        await().atMost(TIMEOUT)
                .until(() -> ledger.health().isRunning()
                        && ledger.health().describe().contains(text) == isExpected);
    }
}
