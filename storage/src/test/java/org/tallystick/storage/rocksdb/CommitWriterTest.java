package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.StoreReader.Range;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

/** Commits that are in the commit log, in RocksDB, or on their way. The stores share memory, so their logs are small. */
class CommitWriterTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final List<ColumnFamily> COLUMNS = List.of(ColumnFamily.META, ColumnFamily.KEY_INDEX);
    private static final byte[] KEY = {1};

    @TempDir
    Path directory;

    private final RocksDbMemory memory = RocksDbMemory.of(16 << 20);
    private final NavigableMap<String, String> model = new TreeMap<>();
    private SplittableRandom random;
    private RocksDbStorage storage;
    private int copies;

    @BeforeEach
    void seed() {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        random = new SplittableRandom(seed);
        storage = RocksDbStorage.at(directory.resolve("live")).sharing(memory);
    }

    private LedgerStore open() {
        return storage.open(Hash.ZERO, 1);
    }

    private static String name(ColumnFamily column, byte[] key) {
        return column + " " + HEX.formatHex(key);
    }

    /** Few keys, among them prefixes of others, negative bytes, and some whose length takes two bytes. */
    private byte[] randomKey() {
        byte[] key = new byte[random.nextInt(20) == 0 ? 200 : 1 + random.nextInt(3)];
        for (int i = 0; i < Math.min(3, key.length); i++) {
            key[i] = (byte) (85 * random.nextInt(4));
        }
        return key;
    }

    /** Commits a batch, one in 40 of them too large for the log. */
    private void commitRandom(LedgerStore store) {
        WriteBatch batch = new WriteBatch();
        for (int i = 1 + random.nextInt(random.nextInt(40) == 0 ? 400 : 30); i > 0; i--) {
            ColumnFamily column = COLUMNS.get(random.nextInt(COLUMNS.size()));
            byte[] key = randomKey();
            if (random.nextInt(3) == 0) {
                batch.delete(column, key);
                model.remove(name(column, key));
            } else {
                byte[] value = new byte[random.nextInt(5) * 130];
                random.nextBytes(value);
                batch.put(column, key, value);
                model.put(name(column, key), HEX.formatHex(value));
            }
        }
        store.commit(batch);
    }

    private static Map<String, String> content(StoreReader reader) {
        Map<String, String> content = new TreeMap<>();
        for (ColumnFamily column : COLUMNS) {
            reader.scan(
                    column,
                    new byte[0],
                    null,
                    (key, value) -> content.put(name(column, key), HEX.formatHex(value)) == null);
        }
        return content;
    }

    private void assertRandomReads(StoreReader reader, NavigableMap<String, String> expected) {
        ColumnFamily column = COLUMNS.get(random.nextInt(COLUMNS.size()));
        byte[] key = randomKey();
        byte[] value = reader.get(column, key);
        assertThat(value == null ? null : HEX.formatHex(value)).isEqualTo(expected.get(name(column, key)));

        List<Range> ranges = List.of(new Range(randomKey(), randomKey()), new Range(randomKey(), null));
        List<Map.Entry<String, String>> found = new ArrayList<>();
        reader.scanAll(
                column, ranges, (range, at, bytes) -> found.add(Map.entry(name(column, at), HEX.formatHex(bytes))));
        List<Map.Entry<String, String>> wanted = new ArrayList<>();
        for (Range range : ranges) {
            String to = range.to() == null ? column + "~" : name(column, range.to());
            expected.tailMap(name(column, range.from())).entrySet().stream()
                    .takeWhile(entry -> entry.getKey().compareTo(to) < 0)
                    .forEach(wanted::add);
        }
        assertThat(found).isEqualTo(wanted);
    }

    @Test
    @Tag("slow")
    @LongRun
    void readsAndOldSnapshotsMatchASortedMap() {
        record Held(LedgerStore.Snapshot snapshot, NavigableMap<String, String> expected) {}
        List<Held> held = new ArrayList<>();
        try (LedgerStore store = open()) {
            for (int round = RunLength.of(600, 6_000); round > 0; round--) {
                commitRandom(store);
                if (random.nextInt(3) == 0) {
                    assertRandomReads(store, model);
                }
                if (random.nextInt(25) == 0) {
                    held.add(new Held(store.snapshot(), new TreeMap<>(model)));
                }
                if (!held.isEmpty() && random.nextInt(20) == 0) {
                    Held old = held.remove(random.nextInt(held.size()));
                    assertRandomReads(old.snapshot(), old.expected());
                    assertThat(content(old.snapshot())).isEqualTo(old.expected());
                    old.snapshot().close();
                }
            }
        }
        try (LedgerStore store = open()) {
            assertThat(content(store)).isEqualTo(model);
        }
    }

    private Path logOf(Path store) {
        return store.resolve("db").resolve(CommitLog.FILE);
    }

    private Path markOf(Path store) {
        return store.resolve("db").resolve(DurabilityMark.FILE);
    }

    private byte[] log() throws IOException {
        return contentOf(logOf(storage.directory()));
    }

    private static byte[] contentOf(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    /** Copies the open database as a crash would leave it, with the given commit log. */
    private Path crash(byte[] log) throws IOException {
        Path copy = directory.resolve("copy" + copies++);
        Files.createDirectories(copy.resolve("db"));
        try (Stream<Path> files = Files.list(storage.directory().resolve("db"))) {
            for (Path file : files.filter(file -> !file.endsWith("LOCK")).toList()) {
                Files.copy(file, copy.resolve("db").resolve(file.getFileName()));
            }
        }
        Files.write(logOf(copy), log);
        return copy;
    }

    private Map<String, String> recover(Path copy) {
        RocksDbStorage crashed = RocksDbStorage.at(copy).sharing(memory);
        try (LedgerStore store =
                random.nextBoolean() ? crashed.open(Hash.ZERO, 1) : crashed.openForPruning(Hash.ZERO, 1)) {
            return content(store);
        }
    }

    @Test
    @Tag("slow")
    @LongRun
    void aPowerCutDuringACommitOrItsReplayLosesAtMostThatCommit() throws IOException {
        try (LedgerStore store = open()) {
            for (int cuts = RunLength.of(8, 40); cuts > 0; ) {
                Map<String, String> before = new TreeMap<>(model);
                byte[] logBefore = log();
                byte[] markBefore = contentOf(markOf(storage.directory()));
                long writes = storage.writeCounts().databaseWrites();
                commitRandom(store);
                if (storage.writeCounts().databaseWrites() > writes || random.nextInt(20) == 0) {
                    cuts--;
                    byte[] torn = TornWrites.between(logBefore, log(), random);
                    Path copy = crash(torn);
                    Files.write(markOf(copy), markBefore); // it is written after the sync
                    Map<String, String> found = recover(copy);
                    assertThat(found).isIn(List.of(before, model));
                    Files.write(logOf(copy), torn); // the replay was durable, but the deletion of the log was not
                    Files.write(markOf(copy), markBefore);
                    assertThat(recover(copy)).isEqualTo(found);
                    assertThat(copy.resolve("logs.damaged")).doesNotExist();
                    assertThat(recover(crash(log()))).isEqualTo(model);
                }
            }
        }
    }

    private static WriteBatch numbered(int number, int bytes) {
        byte[] value = ByteBuffer.allocate(bytes).putInt(number).array();
        return new WriteBatch().put(ColumnFamily.META, KEY, value).put(ColumnFamily.META, new byte[] {2}, value);
    }

    private static int numberIn(StoreReader reader) {
        return ByteBuffer.wrap(reader.get(ColumnFamily.META, KEY)).getInt();
    }

    @Test
    @Tag("slow")
    void aFrameAfterACorruptOneIsNeverReplayed() throws IOException {
        Path copy;
        try (LedgerStore store = open()) {
            for (int number = 0; number < 3; number++) {
                store.commit(numbered(number, 100));
            }
            byte[] corrupt = log();
            corrupt[100] ^= 1;
            copy = crash(corrupt);
        }
        storage = RocksDbStorage.at(copy);
        try (LedgerStore store = open()) {
            assertThat(numberIn(store)).isZero();
            for (int number = 10; number < 12; number++) {
                store.commit(numbered(number, 100));
                assertThat(recover(crash(log()))).isEqualTo(content(store));
            }
        }
    }

    @Test
    @Tag("slow")
    void concurrentReadersSeeWholeBatchesInOrder() {
        try (LedgerStore store = open()) {
            store.commit(numbered(0, 4));
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int number = 1; number < 600; number++) {
                    store.commit(numbered(number, number % 31 == 0 ? 10_000 : 3_000));
                }
            });
            for (int last = 0; !writer.isDone(); ) {
                List<Integer> seen = new ArrayList<>(List.of(last, numberIn(store)));
                store.scan(
                        ColumnFamily.META,
                        KEY,
                        null,
                        (key, value) -> seen.add(ByteBuffer.wrap(value).getInt()));
                assertThat(seen).isSorted().hasSize(4).endsWith(seen.get(2));
                last = seen.get(3);
            }
            writer.join();
        }
    }

    @Test
    void smallCommitsReachRocksDbTogetherAndAClosedStoreHasNoLog() {
        try (LedgerStore store = open()) {
            for (int number = 0; number <= 20; number++) {
                store.commit(numbered(number, 100));
            }
            assertThat(storage.writeCounts()).isEqualTo(new WriteCounts(20, 1, 2));
        }
        assertThat(storage.writeCounts()).isEqualTo(new WriteCounts(20, 2, 4));
        assertThat(logOf(storage.directory())).doesNotExist();
        assertThat(memory.writeBuffers().total()).isZero();
    }

    @Test
    void aBatchThatCannotBeLoggedIsInvisibleAndStopsCommitsUntilTheStoreIsReopened() throws IOException {
        try (LedgerStore store = open()) {
            store.commit(numbered(1, 4));
            Files.createDirectory(logOf(storage.directory()));
            assertThatThrownBy(() -> store.commit(numbered(2, 4))).hasMessageContaining("cannot commit to");
            Files.delete(logOf(storage.directory()));

            assertThatThrownBy(() -> store.commit(numbered(3, 4))).hasMessageContaining("must be opened again");
            assertThat(numberIn(store)).isOne();
        }
        try (LedgerStore store = open()) {
            store.commit(numbered(4, 4));
        }
    }

    @Test
    void aQuarantinedDatabaseIsReadWithItsLog() throws IOException {
        RocksDbStorage crashed;
        try (LedgerStore store = open()) {
            store.commit(numbered(1, 4));
            store.commit(numbered(2, 4));
            crashed = RocksDbStorage.at(crash(log()));
        }
        Files.createDirectory(crashed.directory().resolve("votes"));
        assertThat(crashed.quarantine(Hash.ZERO)).isPresent();

        try (LedgerStore.Snapshot quarantined =
                crashed.openQuarantined(Hash.ZERO, 1).orElseThrow()) {
            assertThat(numberIn(quarantined)).isEqualTo(2);
            assertThat(content(quarantined).values()).containsExactly("00000002", "00000002");
        }
    }
}
