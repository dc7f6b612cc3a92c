package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.application.bootstrap.Application;

/** Tasks that an application gives to {@link Definition#every}. */
@Tag("slow")
class PeriodicTaskTest {
    private final AtomicInteger runs = new AtomicInteger();
    private final CompletableFuture<Void> mayRecover = new CompletableFuture<>();

    private final class Recursive extends Application {
        @Override
        public String name() {
            return "recursive";
        }

        @Override
        protected void define(Definition application) {
            application.every(Duration.ofMillis(20), clerk -> {
                if (runs.incrementAndGet() == 1) {
                    throw new StackOverflowError();
                }
                mayRecover.join();
            });
        }
    }

    @Test
    void aTaskThatThrowsAnErrorIsReportedAndRunsAgain(@TempDir Path directory) {
        try (KitFixture fixture = new KitFixture(directory, Recursive::new, "town")) {
            Ledger ledger = fixture.open(UnaryOperator.identity()).ledger(0);
            String warning = "The application cannot run one of its tasks: java.lang.StackOverflowError. Retrying.";
            try {
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(warningsOf(ledger)).contains(warning));
            } finally {
                mayRecover.complete(null);
            }

            await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() > 2);
            assertThat(warningsOf(ledger)).doesNotContain(warning);
        }
    }

    private final class FailingWarnings extends Application {
        @Override
        public String name() {
            return "failing-warnings";
        }

        @Override
        protected void define(Definition application) {
            application.warnings(() -> {
                throw new IllegalStateException();
            });
            application.warnings(() -> List.of("The printer is offline."));
            application.every(Duration.ofMillis(20), clerk -> runs.incrementAndGet());
        }
    }

    @Test
    void aFailingSourceOfWarningsStopsNoTaskAndHidesNoOtherSource(@TempDir Path directory) {
        try (KitFixture fixture = new KitFixture(directory, FailingWarnings::new, "town")) {
            Ledger ledger = fixture.open(UnaryOperator.identity()).ledger(0);

            await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() > 2);
            assertThat(ledger.health().describe()).contains("IllegalStateException", "The printer is offline.");
        }
    }

    private static List<String> warningsOf(Ledger ledger) {
        return ledger.health().findings().stream().map(Health.Finding::text).toList();
    }
}
