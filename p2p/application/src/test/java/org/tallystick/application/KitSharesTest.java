package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Application.Definition;

/** What one person can take of the workers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KitSharesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int WORKERS = 64;
    private static final int WORKERS_FOR_A_PERSON = 16;

    record Linger() implements Operation.Read<String> {}

    record Greet() implements Operation.Read<String> {}

    /** Keeps handlers until it is opened, and counts them. */
    private static final class Barrier {
        final CompletableFuture<String> opened = new CompletableFuture<>();
        final AtomicInteger arrived = new AtomicInteger();

        String pass() {
            arrived.incrementAndGet();
            return opened.join();
        }
    }

    private final Barrier inHandler = new Barrier();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private KitFixture fixture;

    private final class Counter extends Application {
        @Override
        public String name() {
            return "counter";
        }

        @Override
        protected void define(Definition counter) {
            counter.read(Linger.class, Access.staff("officer"), (read, request) -> inHandler.pass());
            counter.read(Greet.class, Access.staff("officer"), (read, request) -> "hello");
        }
    }

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, Counter::new, "town").open(mandate -> mandate);
    }

    @AfterAll
    void close() {
        inHandler.opened.complete("");
        callers.shutdownNow();
        fixture.close();
    }

    @Test
    void onePersonWithManyKeysLeavesWorkersToColleagues() throws Exception {
        ApplicationClient colleague = fixture.staff(0, "Anna", "officer");
        List<Future<String>> flood = new ArrayList<>();
        for (int keys = 0; keys < WORKERS / WORKERS_FOR_A_PERSON; keys++) {
            ApplicationClient key = fixture.staff(0, "Mallory", "officer");
            for (int call = 0; call < WORKERS_FOR_A_PERSON; call++) {
                flood.add(callers.submit(() -> key.call(new Linger())));
            }
        }
        KitFixture.await("the flood", () -> inHandler.arrived.get() >= WORKERS_FOR_A_PERSON);

        assertThat(callers.submit(() -> colleague.call(new Greet())))
                .succeedsWithin(PATIENCE)
                .isEqualTo("hello");
        assertThat(inHandler.arrived).hasValue(WORKERS_FOR_A_PERSON);
        inHandler.opened.complete("done");
        for (Future<String> call : flood) {
            assertThat(call.get()).isEqualTo("done");
        }
    }
}
