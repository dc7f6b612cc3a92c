package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.OneOrganisationTest.assertRejected;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.bootstrap.Application;

@Tag("slow")
class LongPollTest {
    /** More than the kit has threads. */
    private static final int WAITERS = 70;

    record AwaitBell() implements Operation.Read<String> {}

    record AwaitRefusal() implements Operation.Read<String> {}

    record CountIndexes() implements Operation.Read<List<String>> {}

    private final CompletableFuture<String> bell = new CompletableFuture<>();
    private final AtomicInteger waiting = new AtomicInteger();

    private final class Belfry extends Application {
        @Override
        public String name() {
            return "belfry";
        }

        @Override
        protected void define(Definition belfry) {
            belfry.index("ledger_approvals_step_done_events", "block_height desc");
            belfry.readLater(AwaitBell.class, Access.ANYONE, (read, request) -> {
                waiting.incrementAndGet();
                return bell;
            });
            belfry.readLater(
                    AwaitRefusal.class,
                    Access.ANYONE,
                    (read, request) -> bell.thenApply(rung -> {
                        throw Operation.rejection("Cracked");
                    }));
            String sql = "select index_name from information_schema.indexes where index_name like 'KIT_INDEX_%'";
            belfry.read(
                    CountIndexes.class,
                    Access.ANYONE,
                    (read, request) -> belfry.kit().lists().select(sql, row -> row.getString(1)));
        }
    }

    @Test
    void readsThatWaitHoldNoThreadAndAListMakesTheIndexes(@TempDir Path directory) throws Exception {
        ExecutorService callers = Executors.newCachedThreadPool();
        try (KitFixture fixture = new KitFixture(directory, Belfry::new, "belfry").open(mandate -> mandate)) {
            ApplicationClient client = fixture.nonMember(0);
            List<Future<String>> responses = IntStream.range(0, WAITERS)
                    .mapToObj(index -> callers.submit(() -> client.call(new AwaitBell())))
                    .toList();
            KitFixture.await("all to wait", () -> waiting.get() >= WAITERS);

            assertThat(client.call(new CountIndexes())).hasSize(1);
            assertThat(responses).noneMatch(Future::isDone);
            bell.complete("ding");
            for (Future<String> response : responses) {
                assertThat(response.get()).isEqualTo("ding");
            }
            assertRejected("Cracked", () -> client.call(new AwaitRefusal()));
        } finally {
            callers.shutdownNow();
        }
    }
}
