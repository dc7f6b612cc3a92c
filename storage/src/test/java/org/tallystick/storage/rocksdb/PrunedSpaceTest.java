package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.storage.rocksdb.BulkyLedger.LAST_BLOCKS;
import static org.tallystick.storage.rocksdb.BulkyLedger.bytesIn;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;

/** Measures the files of a real node whose blocks are pruned in the background. */
@Tag("slow")
@Timeout(300)
class PrunedSpaceTest {
    private static final int BLOCKS = 1_200;
    private static final int CALL_BYTES = 15_000;

    /** A retained block has its call in the body and in the key history. The rest is for headers, the journal and the reserve. */
    private static final long MAX_PRUNED_BYTES = Retention.MIN_BLOCKS * 2 * CALL_BYTES + 10_000_000;

    @TempDir
    Path directory;

    private final BulkyLedger bulky = new BulkyLedger();

    private static void awaitPrunedSize(Path store, long before) throws Exception {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(bytesIn(store)).isLessThan(MAX_PRUNED_BYTES));
        System.out.println(before + " bytes before, " + bytesIn(store) + " after");
    }

    @Test
    void switchingPruningOnFreesTheSpaceOfAnIdleLedger() throws Exception {
        RocksDbStorage storage = RocksDbStorage.at(directory);
        try (Ledger ledger = bulky.open(storage, Retention.ARCHIVE)) {
            bulky.grow(ledger, BLOCKS, CALL_BYTES);
        }
        long before = bytesIn(directory);
        assertThat(before).isGreaterThan(3 * MAX_PRUNED_BYTES);

        try (Ledger ledger = bulky.open(storage, LAST_BLOCKS)) {
            awaitPrunedSize(directory, before);

            assertThat(ledger.head().height()).isEqualTo(BLOCKS);
            assertThat(ledger.chain().firstRetained()).isEqualTo(BLOCKS - Retention.MIN_BLOCKS + 1);
            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(storage);
    }

    @Test
    void tenantsThatPruneWhileTheyGrowShrinkOnceTheyAreIdle() throws Exception {
        RocksDbMemory memory = RocksDbMemory.of(32 << 20);
        Path first = directory.resolve("first");
        Path second = directory.resolve("second");
        BulkyLedger other = new BulkyLedger();
        try (Ledger ledger = bulky.open(RocksDbStorage.at(first).sharing(memory), LAST_BLOCKS);
                Ledger neighbour = other.open(RocksDbStorage.at(second).sharing(memory), LAST_BLOCKS)) {
            for (int i = 0; i < BLOCKS; i++) {
                bulky.grow(ledger, 1, CALL_BYTES);
                other.grow(neighbour, 1, CALL_BYTES);
            }
            long firstBefore = bytesIn(first);
            long secondBefore = bytesIn(second);

            awaitPrunedSize(first, firstBefore);
            awaitPrunedSize(second, secondBefore);

            bulky.assertIntact(ledger);
        }
        bulky.assertVerifies(RocksDbStorage.at(first));
    }
}
