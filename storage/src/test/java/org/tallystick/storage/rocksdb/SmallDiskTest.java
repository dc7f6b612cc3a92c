package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;

/**
 * A node on a file system that fills up and later has free space again. Needs an empty directory on a file system of some
 * 100 MiB, such as {@code mount -t tmpfs -o size=100m tmpfs DIR}: {@code -Dtallystick.small.disk=DIR}. In a usual build
 * {@code NodeSupervisorTest} does it with a store in memory.
 */
@EnabledIfSystemProperty(named = "tallystick.small.disk", matches = ".+")
class SmallDiskTest {
    private static final int ROUNDS = Integer.getInteger("tallystick.small.disk.rounds", 5);

    private final Path small = Path.of(System.getProperty("tallystick.small.disk"));
    private final List<Hash> acknowledged = new ArrayList<>();
    private final List<Long> heard = new CopyOnWriteArrayList<>();
    private int issued;

    private SubmitResult last;

    private boolean issue(AccountClient account) throws Exception {
        SubmitResult result = account.callForOutcome(
                        TokenContract.ID, TokenCalls.issue("T" + issued++, account.id(), 1))
                .get(30, TimeUnit.SECONDS);
        last = result;
        if (result instanceof SubmitResult.Final ended) {
            acknowledged.add(ended.receipt().transactionId());
        }
        return result instanceof SubmitResult.Final;
    }

    /** Fills the disk, leaving a little free space. */
    private static void fill(Path file, int leave) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] part = new byte[64 << 10];
            boolean full = false;
            while (!full) {
                try {
                    out.write(part);
                } catch (IOException e) {
                    full = true;
                }
            }
        }
        try (var channel = java.nio.channels.FileChannel.open(file, java.nio.file.StandardOpenOption.WRITE)) {
            channel.truncate(Math.max(0, channel.size() - leave));
        }
    }

    @AfterEach
    void deleteOwnFiles() throws IOException {
        for (String name : List.of("ledger", "new", "filler", "second filler")) {
            AtomicFiles.deleteTree(small.resolve(name));
        }
    }

    /** Small calls have the largest index, so their deletion needs the most space. */
    @ParameterizedTest
    @CsvSource({"1, 15000", "40, 100"})
    void pruningLetsANodeResumeThatHasFilledItsDisk(int callsPerRound, int callBytes) throws Exception {
        BulkyLedger bulky = new BulkyLedger();
        RocksDbStorage storage = RocksDbStorage.at(small.resolve("ledger"));
        try (Ledger ledger = bulky.open(storage, Retention.ALL_BLOCKS)) {
            while (bulky.write(ledger, callsPerRound, callBytes)) {
                // there is still space
            }
            fill(small.resolve("filler"), 0);
            await().until(() -> ledger.health().isBlockedBy(Health.Cause.DISK_FULL));

            PruneResult result =
                    ledger.operations().prune(BulkyLedger.LAST_BLOCKS).get(2, TimeUnit.MINUTES);

            System.out.println(result);
            assertThat(result.obstacle()).isEmpty();
            assertThat(result.bytesAfter()).isLessThan(result.bytesBefore() / 2);
            await().atMost(Duration.ofSeconds(30)).until(() -> ledger.health().isRunning());
            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(storage);
    }

    @Test
    void aStoreThatCannotBeOpenedOnAFullDiskIsPrunedEvenAtTheSecondAttempt() throws Exception {
        BulkyLedger bulky = new BulkyLedger();
        RocksDbStorage storage = RocksDbStorage.at(small.resolve("ledger"));
        try (Ledger ledger = bulky.open(storage, Retention.ALL_BLOCKS)) {
            bulky.grow(ledger, 1_200, 15_000);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> SpaceReserve.in(storage.directory()).sizeInBytes() > 8 << 20);
        }
        fill(small.resolve("filler"), 0);
        assertThatThrownBy(() -> bulky.open(storage, BulkyLedger.LAST_BLOCKS)).hasMessageContaining("the disk is full");
        System.out.println(LedgerStores.prune(storage, bulky.genesis(), Retention.ALL_BLOCKS));
        fill(small.resolve("second filler"), 0);

        PruneResult result = LedgerStores.prune(storage, bulky.genesis(), BulkyLedger.LAST_BLOCKS);

        System.out.println(result);
        assertThat(result.obstacle()).isEmpty();
        assertThat(result.bytesAfter()).isLessThan(result.bytesBefore() / 3);
        try (Ledger ledger = bulky.open(storage, BulkyLedger.LAST_BLOCKS)) {
            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(storage);
    }

    @Test
    void openingOnAFullDiskSaysSo() throws IOException {
        Path filler = small.resolve("filler");
        for (int leave : new int[] {0, 64 << 10, 1 << 20}) {
            fill(filler, leave);
            assertThatThrownBy(() -> {
                        try (LedgerStore store =
                                RocksDbStorage.at(small.resolve("new")).open(Hash.ZERO, 1)) {
                            store.journal().append(List.of(new VoteJournal.Entry(1, new byte[2 << 20])));
                        }
                    })
                    .isInstanceOf(StorageException.class)
                    .hasMessageEndingWith("the disk is full; free at least 32 MiB");
            Files.delete(filler);
        }
    }

    @Test
    void nodeReportsAFullDiskAndResumesWhenSpaceIsFreed() throws Exception {
        Path filler = small.resolve("filler");
        Random random = new Random(1);
        RocksDbStorage storage = RocksDbStorage.at(small.resolve("ledger"));
        SoloLedger solo = new SoloLedger().storage(storage);
        try (Ledger ledger = solo.openWithAutoRecovery()) {
            AccountClient account = ledger.account(MockSigner.numbered(1));
            ledger.chain().subscribe(0, block -> heard.add(block.height()));
            for (int round = 0; round < ROUNDS; round++) {
                assertThat(issue(account))
                        .as(() -> last + " " + ledger.health())
                        .isTrue();
                fill(filler, random.nextInt(2 << 20));
                while (issue(account)) {
                    // there is still space
                }
                await().until(() -> ledger.health().isBlockedBy(Health.Cause.DISK_FULL));
                System.out.println(ledger.health());
                long height = ledger.head().height();
                assertThat(ledger.chain().block(height).get(5, TimeUnit.SECONDS))
                        .isPresent();
                Files.delete(filler);
                long begin = System.nanoTime();
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> ledger.health().isRunning());
                System.out.printf(
                        "round %d: block %d; running again %.1f s after there was room%n",
                        round, height, (System.nanoTime() - begin) / 1e9);
            }
            assertThat(issue(account)).isTrue();
            for (Hash id : acknowledged) {
                assertThat(ledger.chain().transaction(id).get(5, TimeUnit.SECONDS))
                        .isPresent();
            }
            await().until(() -> heard.size() == ledger.head().height() + 1);
            assertThat(heard).isSorted();
        }
        StoreReport report = LedgerStores.verify(storage, solo.genesis(), true);
        assertThat(report.clean()).as(report.toString()).isTrue();
        System.out.println(acknowledged.size() + " acknowledged, none lost; " + report);
    }
}
