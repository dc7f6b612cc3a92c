package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.StoreCompactor.Effort;
import org.tallystick.spi.storage.StoreCompactor.Progress;
import org.tallystick.spi.storage.StoreReader.Range;
import org.tallystick.spi.storage.WriteBatch;

/** What a compaction pass frees, and what it rewrites for that. */
@Tag("slow")
class RocksDbCompactorTest {
    private static final int ROW_BYTES = 10_000;
    private static final int ROWS_PER_BATCH = 100;

    @TempDir
    Path directory;

    private final Random random = new Random(1);

    private RocksDbStorage storage() {
        return RocksDbStorage.at(directory, RocksDbOptions.defaults().withWriteBufferBytes(4 << 20));
    }

    private LedgerStore open() {
        return storage().open(Hash.ZERO, 1);
    }

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Returns incompressible bytes that depend only on the row. */
    private static byte[] valueOf(int row) {
        byte[] value = new byte[100];
        new Random(row).nextBytes(value);
        return value;
    }

    private void fill(LedgerStore store, ColumnFamily column, int rows) {
        for (int first = 0; first < rows; first += ROWS_PER_BATCH) {
            WriteBatch batch = new WriteBatch();
            for (int row = first; row < first + ROWS_PER_BATCH; row++) {
                byte[] value = new byte[ROW_BYTES];
                random.nextBytes(value);
                batch.put(column, key(row), value);
            }
            store.commit(batch);
        }
    }

    private static void delete(LedgerStore store, ColumnFamily column, int rows, int stride) {
        WriteBatch batch = new WriteBatch();
        for (int row = 0; row < rows; row += stride) {
            batch.delete(column, key(row));
        }
        store.commit(batch);
    }

    private static Progress run(StoreCompactor.Pass pass) {
        Progress progress = pass.step();
        while (progress == Progress.MORE) {
            progress = pass.step();
        }
        return progress;
    }

    private static StoreCompactor.Pass start(LedgerStore store, Effort effort, Map<ColumnFamily, Range> emptyRanges) {
        return store.compactor().orElseThrow().start(effort, emptyRanges);
    }

    /** If one of RocksDB's own compactions was faster, it may still be deleting its input files. */
    private static void awaitSizeBelow(LedgerStore store, long bytes) {
        await().untilAsserted(() -> assertThat(store.sizeInBytes()).isLessThan(bytes));
    }

    private List<Path> sortedFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
    }

    private long bytesWrittenSince(List<Path> earlierFiles) throws IOException {
        return sortedFiles().stream()
                .filter(file -> !earlierFiles.contains(file))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSACTIONS", "SNAPSHOT", "OLD_STATE", "LARGE_VALUES"})
    void rowsThatWereDeletedBeforeARestartAreFreed(ColumnFamily column) {
        try (LedgerStore store = open()) {
            fill(store, column, 1_000);
            delete(store, column, 1_000, 2);
        }
        try (LedgerStore store = open()) {
            assertThat(run(start(store, Effort.IDLE, Map.of()))).isEqualTo(Progress.DONE);
            awaitSizeBelow(store, 600L * ROW_BYTES);
            assertThat(store.get(column, key(1))).hasSize(ROW_BYTES);
        }
    }

    @Test
    void anOpenSnapshotRetainsItsRowsAndDelaysThePass() {
        try (LedgerStore store = open()) {
            fill(store, ColumnFamily.BODIES, 1_000);
            StoreCompactor.Pass pass;
            try (LedgerStore.Snapshot backup = store.snapshot()) {
                delete(store, ColumnFamily.BODIES, 900, 1);
                pass = start(store, Effort.FULL, Map.of(ColumnFamily.BODIES, new Range(key(0), key(900))));
                assertThat(run(pass)).isEqualTo(Progress.PINNED);
                assertThat(backup.get(ColumnFamily.BODIES, key(0))).hasSize(ROW_BYTES);
            }
            assertThat(run(pass)).isEqualTo(Progress.DONE);
            awaitSizeBelow(store, 200L * ROW_BYTES);
        }
    }

    @Test
    void theRetainedBlocksAreNotRewritten() throws IOException {
        try (LedgerStore store = open()) {
            fill(store, ColumnFamily.BODIES, 6_000);
            run(start(store, Effort.FULL, Map.of()));
            List<Path> files = sortedFiles();
            long before = store.sizeInBytes();
            delete(store, ColumnFamily.BODIES, 2_000, 1);

            run(start(store, Effort.ROUTINE, Map.of(ColumnFamily.BODIES, new Range(key(0), key(2_000)))));

            awaitSizeBelow(store, before - 1_900L * ROW_BYTES);
            assertThat(bytesWrittenSince(files)).isLessThan(500L * ROW_BYTES);
        }
    }

    /** Each opening flushes the write-ahead log into a new file, whose keys overlap no other. */
    private void appendOneRowPerOpening(int firstRow, int openings) {
        for (int row = firstRow; row < firstRow + openings; row++) {
            try (LedgerStore store = open()) {
                WriteBatch batch = new WriteBatch();
                batch.put(ColumnFamily.BODIES, key(row), valueOf(row));
                store.commit(batch);
            }
        }
    }

    @Test
    void theSmallFilesOfManyRestartsAreMergedWithoutRewritingLargeOnes() throws IOException {
        try (LedgerStore store = open()) {
            fill(store, ColumnFamily.BODIES, 1_000);
        }
        appendOneRowPerOpening(1_000, 40);
        try (LedgerStore store = open()) {
            List<Path> files = sortedFiles();
            assertThat(files).hasSizeGreaterThan(40);

            assertThat(run(start(store, Effort.ROUTINE, Map.of()))).isEqualTo(Progress.DONE);

            await().untilAsserted(() -> assertThat(sortedFiles()).hasSizeLessThan(files.size() - 25));
            assertThat(bytesWrittenSince(files)).isLessThan(50L * ROW_BYTES);
            for (int row = 1_000; row < 1_040; row++) {
                assertThat(store.get(ColumnFamily.BODIES, key(row))).isEqualTo(valueOf(row));
            }
        }
    }

    @Test
    void aCorruptSmallFileIsNotMergedSoWritesContinue() throws IOException {
        appendOneRowPerOpening(0, 40);
        corruptValue(valueOf(5));
        try (LedgerStore store = open()) {
            assertThat(run(start(store, Effort.ROUTINE, Map.of()))).isEqualTo(Progress.DONE);

            fill(store, ColumnFamily.BODIES, 200);
        }
    }

    /** Flips a bit of a value in the SST file that contains it. */
    private void corruptValue(byte[] value) throws IOException {
        for (Path file : sortedFiles()) {
            byte[] content = Files.readAllBytes(file);
            int offset = new String(content, ISO_8859_1).indexOf(new String(value, ISO_8859_1));
            if (offset >= 0) {
                content[offset] ^= 1;
                Files.write(file, content);
                return;
            }
        }
        throw new AssertionError("no file contains the value");
    }

    @Test
    void aColumnWithLittleGarbageIsNotRewritten() throws IOException {
        try (LedgerStore store = open()) {
            fill(store, ColumnFamily.TRANSACTIONS, 2_000);
            run(start(store, Effort.FULL, Map.of()));
            List<Path> files = sortedFiles();
            delete(store, ColumnFamily.TRANSACTIONS, 2_000, 20);

            run(start(store, Effort.IDLE, Map.of()));

            // RocksDB may flush the deletions, or merge the tiny files of another column, at any time.
            assertThat(bytesWrittenSince(files)).isLessThan(ROW_BYTES);
        }
    }
}
