package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.storage.rocksdb.BulkyLedger.LAST_BLOCKS;
import static org.tallystick.storage.rocksdb.BulkyLedger.bytesIn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.internal.node.repair.OfflinePruner;
import org.tallystick.support.AtomicFiles;

/** Prunes the store of a real node on request, running and stopped. {@link SmallDiskTest} does it on a full disk. */
@Tag("slow")
@Timeout(300)
class PruneRequestTest {
    private static final int CALL_BYTES = 15_000;
    private static final Optional<String> DATABASE_DOWN = Optional.of("Connection refused");

    @TempDir
    Path directory;

    private final BulkyLedger bulky = new BulkyLedger();

    private RocksDbStorage storage() {
        return RocksDbStorage.at(directory.resolve("store"));
    }

    @Test
    void aRunningNodeFreesTheSpaceWhileItCommitsBlocks() throws Exception {
        try (Ledger ledger = bulky.open(storage(), Retention.ARCHIVE)) {
            bulky.grow(ledger, 900, CALL_BYTES);
            assertThat(ledger.operations().prune().join().firstRetained()).isZero();

            CompletableFuture<PruneResult> pruning = ledger.operations().prune(LAST_BLOCKS);
            while (!pruning.isDone()) {
                bulky.grow(ledger, 1, 10);
            }

            PruneResult result = pruning.join();
            System.out.println(result);
            assertThat(result.obstacle()).isEmpty();
            assertThat(result.firstRetained()).isGreaterThan(900 - Retention.MIN_BLOCKS);
            assertThat(result.bytesAfter()).isLessThan(result.bytesBefore() / 3);
            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(storage());
    }

    @Test
    void aNodeThatIsSuspendedAtItsQuotaResumes() throws Exception {
        try (Ledger ledger = bulky.open(storage().quota(48 << 20), Retention.ALL_BLOCKS)) {
            while (bulky.write(ledger, 1, CALL_BYTES)) {
                // the quota is not reached yet
            }
            await().until(() -> ledger.health().state() == Health.State.STALLED);
            assertThat(ledger.health().describe())
                    .containsSubsequence("enlarging the volume", "permanently", "first write a backup");
            assertThat(ledger.operations().backup(directory.resolve("backup")).join())
                    .isEqualTo(ledger.head());

            PruneResult result = ledger.operations().prune(LAST_BLOCKS).join();

            System.out.println(result);
            assertThat(result.obstacle()).isEmpty();
            assertThat(result.bytesAfter()).isLessThan(result.bytesBefore() / 3);
            await().until(() -> ledger.health().isRunning());
            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(storage());
    }

    @Test
    void blocksThatTheProjectionNeedsAreRetainedAlsoAfterTheNodeHasStopped() throws Exception {
        AtomicLong lag = new AtomicLong(500);
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, projectionBehindBy(lag))) {
            bulky.grow(ledger, 600, 100);
            PruneResult result = ledger.operations().prune(LAST_BLOCKS).join();
            assertThat(result.firstRetained()).isEqualTo(101);
            assertThat(result.obstacle()).contains(PruneResult.Obstacle.CONSUMER);
        }
        PruneResult offline = LedgerStores.prune(storage(), bulky.genesis(), LAST_BLOCKS);
        assertThat(offline.firstRetained()).isEqualTo(101);
        assertThat(offline.obstacle()).contains(PruneResult.Obstacle.CONSUMER);

        lag.set(400);
        try (Ledger ledger = bulky.open(storage(), LAST_BLOCKS, projectionBehindBy(lag))) {
            await().atMost(Duration.ofMinutes(1)).until(() -> ledger.chain().firstRetained() == 201);
            lag.set(0);
            assertThat(ledger.operations().prune().join().obstacle()).isEmpty();
            assertThat(ledger.chain().firstRetained()).isEqualTo(600 - Retention.MIN_BLOCKS + 1);
        }
    }

    @Test
    void aProjectionWhoseDatabaseIsDownAfterARestartRetainsTheBlocksSinceItsRecordedCursor() throws Exception {
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, projectionBehindBy(new AtomicLong()))) {
            bulky.grow(ledger, 130, 10);
            assertThat(ledger.operations().prune(LAST_BLOCKS).join().obstacle()).isEmpty();
        }
        long first;
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, unverifiedProjection(DATABASE_DOWN))) {
            bulky.grow(ledger, 300, 10);
            PruneResult result = ledger.operations().prune(LAST_BLOCKS).join();
            first = result.firstRetained();
            assertThat(first).isBetween(129L, 131L);
            assertThat(result.obstacle()).contains(PruneResult.Obstacle.CONSUMER);
        }
        assertHeldAt(first, LedgerStores.prune(storage(), bulky.genesis(), LAST_BLOCKS));

        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, projectionBehindBy(new AtomicLong()))) {
            assertThat(ledger.operations().prune(LAST_BLOCKS).join().obstacle()).isEmpty();
        }
    }

    @Test
    void aNewProjectionRetainsAllBlocksUntilItIsReleased() throws Exception {
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS)) {
            bulky.grow(ledger, 300, 10);
        }
        bulky.open(storage(), Retention.ALL_BLOCKS, unverifiedProjection(DATABASE_DOWN))
                .close();
        assertHeldAt(0, LedgerStores.prune(storage(), bulky.genesis(), LAST_BLOCKS));

        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, unverifiedProjection(DATABASE_DOWN))) {
            assertHeldAt(0, ledger.operations().prune(LAST_BLOCKS).join());
        }
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS)) {
            assertHeldAt(0, ledger.operations().prune(LAST_BLOCKS).join());
            assertThat(ledger.operations().releaseConsumer("projection")).isTrue();
            assertThat(ledger.operations().prune(LAST_BLOCKS).join().obstacle()).isEmpty();
        }
        assertThat(LedgerStores.prune(storage(), bulky.genesis(), LAST_BLOCKS).obstacle())
                .isEmpty();
    }

    @Test
    void aProjectionThatIsBeingRebuiltRetainsAllBlocks() throws Exception {
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, projectionBehindBy(new AtomicLong()))) {
            bulky.grow(ledger, 300, 10);
            ledger.operations().prune().join(); // records the cursor
        }
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS, unverifiedProjection(Optional.empty()))) {
            assertHeldAt(0, ledger.operations().prune(LAST_BLOCKS).join());
        }
    }

    private static void assertHeldAt(long height, PruneResult result) {
        assertThat(result.firstRetained()).isEqualTo(height);
        assertThat(result.obstacle()).contains(PruneResult.Obstacle.CONSUMER);
    }

    /** Lags by more than the whole chain, as a SQL projection does until it has verified a block in its database. */
    private static Projection unverifiedProjection(Optional<String> problem) {
        return projectionBehindBy(new AtomicLong(1_000_000), problem);
    }

    private static Projection projectionBehindBy(AtomicLong blocks) {
        return projectionBehindBy(blocks, Optional.empty());
    }

    private static Projection projectionBehindBy(AtomicLong blocks, Optional<String> problem) {
        return (Projection) Proxy.newProxyInstance(
                Projection.class.getClassLoader(),
                new Class<?>[] {Projection.class},
                (proxy, method, arguments) -> method.getName().equals("lag")
                        ? new Projection.Lag(blocks.get(), Duration.ZERO, problem, 0)
                        : (method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : null));
    }

    /** A copy of the files between two steps is what a killed process leaves. RocksDB makes each single step atomic. */
    @Test
    void aCrashAfterAnyStepLeavesAStoreThatVerifiesAndCanBePrunedAgain() throws Exception {
        RocksDbOptions smallFiles = RocksDbOptions.defaults().withWriteBufferBytes(4 << 20);
        try (Ledger ledger = bulky.open(RocksDbStorage.at(storage().directory(), smallFiles), Retention.ARCHIVE)) {
            bulky.grow(ledger, 700, 12_000);
        }
        List<Long> sizes = new ArrayList<>();
        Path copy = directory.resolve("copy");

        PruneResult result = OfflinePruner.prune(storage(), bulky.genesis(), LAST_BLOCKS, () -> {
            sizes.add(copyDatabase(copy));
            RocksDbStorage crashed = RocksDbStorage.at(copy);
            if (sizes.size() % 4 == 0) {
                assertThat(LedgerStores.prune(crashed, bulky.genesis(), LAST_BLOCKS)
                                .firstRetained())
                        .isEqualTo(700 - Retention.MIN_BLOCKS + 1);
            }
            bulky.assertVerifies(crashed);
            return false;
        });

        System.out.println(result + " after " + sizes);
        assertThat(result.bytesAfter()).isLessThan(result.bytesBefore() / 3);
        try (Ledger ledger = bulky.open(storage(), Retention.ALL_BLOCKS)) {
            bulky.assertIntact(ledger);
        }
    }

    private long copyDatabase(Path target) {
        try (Stream<Path> files = Files.list(storage().directory().resolve("db"))) {
            AtomicFiles.deleteTree(target);
            Path database = Files.createDirectories(target.resolve("db"));
            for (Path file : files.toList()) {
                try {
                    Files.copy(file, database.resolve(file.getFileName()));
                } catch (NoSuchFileException e) {
                    // RocksDB has deleted an obsolete file in the background
                }
            }
            return bytesIn(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
