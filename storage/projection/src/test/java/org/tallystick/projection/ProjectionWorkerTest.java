package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;
import org.tallystick.testkit.store.InMemoryStorage;

/** Tests scheduling and failures. {@link ProjectionContract} covers the written data. */
@Timeout(240)
@Tag("slow")
class ProjectionWorkerTest {
    private static Ledger ledger;

    private final WriterScheduler scheduler = new WriterScheduler();
    private final AtomicInteger creations = new AtomicInteger();
    private ProjectionWorker follower;

    @BeforeAll
    static void openLedger(@TempDir Path directory) {
        ledger = Town.node(directory).storage(new InMemoryStorage()).open();
    }

    @AfterAll
    static void closeLedger() {
        ledger.close();
    }

    @AfterEach
    void close() {
        follower.close();
    }

    /** Its database is away. */
    private void follow(TestInfo test) {
        Callable<?> creation = () -> {
            creations.incrementAndGet();
            throw new SQLException("refused", "08001");
        };
        follower = new ProjectionWorker(
                ledger,
                new ProjectionWorker.Target(
                        InMemoryH2.of(test),
                        CrashTracker.NONE,
                        "ledger_",
                        List.of(),
                        EagerTables.ALL,
                        List.of(creation),
                        scheduler));
        follower.wake();
    }

    private List<Runnable> takeSlots(int count, AtomicInteger begun) {
        List<Runnable> others = Stream.<Runnable>generate(() -> begun::incrementAndGet)
                .limit(count)
                .toList();
        others.forEach(other -> scheduler.request(other, /* hasFailed= */ false));
        return others;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(ProjectionContract.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    @Test
    void aFailureIsReportedAndTriedAgain(TestInfo test) {
        follow(test);
        until(() -> creations.get() >= 2);
        assertThat(follower.status().problem()).isPresent();
    }

    @Test
    void itTouchesNoDatabaseBeforeItsTurn(TestInfo test) {
        List<Runnable> others = takeSlots(WriterScheduler.MAX_WRITERS, new AtomicInteger());
        follow(test);
        assertThat(scheduler.isContended(others.get(0))).isTrue();
        assertThat(creations).hasValue(0);

        scheduler.release(others.get(0));
        until(() -> creations.get() > 0);
    }

    @Test
    void closingWithdrawsItsRequestForGood(TestInfo test) {
        AtomicInteger begun = new AtomicInteger();
        List<Runnable> others = takeSlots(WriterScheduler.MAX_WRITERS, begun);
        follow(test);
        follower.close();
        follower.checkTables();

        scheduler.release(others.get(0));
        takeSlots(1, begun);
        assertThat(begun).hasValue(WriterScheduler.MAX_WRITERS + 1);
    }
}
