package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StorageException.Kind;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.node.ChainWorkload;

/** A node quarantines a store that fails as CORRUPT, so only damage may fail in that way. */
class RefusedStoreTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();
    private static final Hash CHAIN = GenesisCodec.chainId(GENESIS);
    private static final int FORMAT_VERSION_FROM_END = 12;

    @TempDir
    private Path directory;

    private RocksDbStorage storage;
    private Path database;
    private Path quarantined;
    private long height;

    @BeforeEach
    void writeChain() {
        storage = RocksDbStorage.at(directory.resolve("store")).withMarker(directory.resolve("witness"), Set.of());
        database = storage.directory().resolve("db");
        quarantined = storage.directory().resolve("db.damaged");
        grow(5);
        height = openedHeight(); // moves the blocks to table files
    }

    private void grow(int steps) {
        try (LedgerStore store = storage.open(CHAIN, 1)) {
            FinalChain chain = FinalChain.open(store, GENESIS);
            while (chain.head().height() < steps) {
                ChainWorkload.step(chain);
            }
        }
    }

    private long openedHeight() {
        try (LedgerStore store = storage.open(CHAIN, 1)) {
            return FinalChain.open(store, GENESIS).head().height();
        }
    }

    private StorageException refusal() {
        return catchThrowableOfType(StorageException.class, this::openedHeight);
    }

    private static List<Path> files(Path folder, String pattern) throws IOException {
        return AtomicFiles.namesIn(folder).stream()
                .filter(name -> name.matches(pattern))
                .sorted()
                .map(folder::resolve)
                .toList();
    }

    private static void overwrite(Path file, long position, int value) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(position);
            out.write(value);
        }
    }

    @Test
    void aNewerTableFormatIsRefused() throws IOException {
        for (Path table : files(database, ".*\\.sst")) {
            overwrite(table, Files.size(table) - FORMAT_VERSION_FROM_END, 99);
        }

        assertThat(refusal()).returns(Kind.WRONG_SCHEMA, StorageException::kind).hasMessageContaining("rename");

        Files.move(database, quarantined);
        assertThat(openedHeight()).isZero();
        assertThat(quarantined).isNotEmptyDirectory();
    }

    @Test
    void aColumnOfANewerVersionIsRefusedBeforeAnyFileChanges() throws Exception {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        try (Options options = new Options()) {
            RocksDB.listColumnFamilies(options, database.toString())
                    .forEach(name -> families.add(new ColumnFamilyDescriptor(name)));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (RocksDB rocks = RocksDB.open(database.toString(), families, handles)) {
            handles.add(rocks.createColumnFamily(new ColumnFamilyDescriptor("NEWER".getBytes(UTF_8))));
            handles.forEach(ColumnFamilyHandle::close);
        }
        List<Path> before = files(database, ".*");

        assertThat(refusal()).returns(Kind.WRONG_SCHEMA, StorageException::kind).hasMessageContaining("NEWER");
        assertThat(files(database, ".*")).isEqualTo(before);
    }

    @Test
    void theFilesOfAnotherProgramAreNotQuarantined() throws IOException {
        AtomicFiles.deleteTree(database);
        Path foreign = Files.writeString(Files.createDirectory(database).resolve("customers.sql"), "kept");

        assertThat(storage.quarantine(CHAIN)).isEmpty();
        assertThat(foreign).exists();
    }

    /** Unlike a file mode, a loop of links also stops the superuser. */
    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-.*", ".*\\.sst", "\\d+\\.log", "sequence"})
    void aFileThatCannotBeOpenedIsNoDamage(String pattern) throws IOException {
        List<Path> files = files(database, pattern);
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            Files.move(file, directory.resolve(file.getFileName()));
            Files.createSymbolicLink(file, file);
        }

        assertThat(refusal()).returns(Kind.IO, StorageException::kind);

        for (Path file : files) {
            Files.delete(file);
            Files.move(directory.resolve(file.getFileName()), file);
        }
        assertThat(openedHeight()).isEqualTo(height);
    }

    @ParameterizedTest
    @CsvSource({
        "Corruption, Corrupt or unsupported format_version: 7, WRONG_SCHEMA",
        "Corruption, bad block contents, WRONG_SCHEMA",
        "Corruption, VersionEdit: unknown tag, WRONG_SCHEMA",
        "Corruption, Unsupported compression method or corrupted compressed block contents: LZ4, WRONG_SCHEMA",
        "NotSupported, Unsupported compression method for this build: LZ4, WRONG_SCHEMA",
        "InvalidArgument, Compression type LZ4 is not linked with the binary., WRONG_SCHEMA",
        "Corruption, Cannot access CURRENT: IO error: Permission denied, IO",
        "IOError, While open a file for random read: Too many open files, IO",
        "IOError, While pread: Input/output error, IO",
        "IOError, While appending to file: No space left on device, IO",
        "IOError, While lock file, LOCKED",
        "Corruption, block checksum mismatch in /unsupported/db/000012.sst, CORRUPT"
    })
    void onlyDamageIsCorruption(Status.Code code, String message, Kind kind) {
        RocksDBException failure = new RocksDBException(message, new Status(code, Status.SubCode.None, message));

        assertThat(Failures.of("cannot open", database, failure).kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-.*", ".*\\.sst"})
    void aMissingFileIsNamed(String pattern) throws IOException {
        Path file = files(database, pattern).get(0);
        Files.delete(file);

        assertThat(refusal())
                .returns(pattern.equals("CURRENT") ? Kind.LOST : Kind.CORRUPT, StorageException::kind)
                .hasMessageContaining("the file " + file.getFileName() + " is missing");
    }

    @Test
    void aSurplusSegmentOfTheJournalIsNamed() throws IOException {
        try (LedgerStore store = storage.open(CHAIN, 1)) {
            new SegmentFiles(storage.directory().resolve("votes"), CHAIN).create(0, 0, 4096);
        }
        Path first = storage.directory().resolve("votes/0000000000000000.votes");
        Path copy = Files.copy(first, first.resolveSibling("0000000000000007.votes"));

        assertThat(refusal()).hasMessageContaining(copy + " is surplus");

        Files.move(copy, directory.resolve("copy"));
        assertThat(openedHeight()).isEqualTo(height);
    }

    @Test
    void missingSegmentsOfTheJournalAreNamed() throws IOException {
        SegmentFiles segments = new SegmentFiles(storage.directory().resolve("votes"), CHAIN);
        segments.create(0, 0, 4096);
        segments.create(3, 0, 4096);

        assertThat(refusal()).hasMessageContaining("0000000000000001.votes to 0000000000000002.votes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"witness", "store/db/openings"})
    void anOversizedMarkerIsRefusedUnread(String name) throws IOException {
        Path file = directory.resolve(name);
        overwrite(file, 3L << 30, 0);

        assertThat(refusal())
                .returns(Kind.IO, StorageException::kind)
                .hasMessageContainingAll(file.toString(), "4 MiB");
    }

    @Test
    void anIntactDatabaseThatWasMovedAwayReturns() throws IOException {
        quarantineAsRelease010();

        assertThat(openedHeight()).isEqualTo(height);
        assertThat(files(storage.directory(), "db.*")).containsExactly(database);
        assertThat(openedHeight()).isEqualTo(height);
    }

    /** The copy lacks the votes that the node has cast since. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderCopyOfAStoreWithAnIntactQuarantinedDatabaseIsRefused(boolean hasReplacement) throws IOException {
        if (hasReplacement) {
            quarantineAsRelease010();
        } else {
            Files.move(database, quarantined);
        }
        Path copy = directory.resolve("copy");
        try (Stream<Path> files = Files.walk(storage.directory())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(storage.directory().relativize(file)));
            }
        }
        grow(8);
        AtomicFiles.deleteTree(storage.directory());
        Files.move(copy, storage.directory());

        StorageException refusal = refusal();

        assertThat(refusal).isNotNull().returns(Kind.LOST, StorageException::kind);
        String code = refusal.getMessage().replaceAll("(?s).*declare-loss=(\\w+).*", "$1");
        storage = storage.withMarker(directory.resolve("witness"), Set.of(code));
        assertThat(openedHeight()).isEqualTo(height);
    }

    @Test
    void aDamagedDatabaseStaysInQuarantine() throws IOException {
        quarantineAsRelease010();
        for (Path table : files(quarantined, ".*\\.sst")) {
            overwrite(table, 3, ~Files.readAllBytes(table)[3]);
        }

        assertThat(openedHeight()).isZero();
        assertThat(quarantined).isNotEmptyDirectory();
    }

    @Test
    void aReplacementWithSomeOfTheBlocksIsKeptAside() throws IOException {
        assertThat(storage.quarantine(CHAIN)).isPresent();
        grow(1);
        Files.delete(quarantined.resolve(Quarantine.VERDICT_FILE));

        assertThat(openedHeight()).isEqualTo(height);
        assertThat(database.resolveSibling("db.replaced")).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplacementThatIsAheadOrOnAnotherBranchStays(boolean isAhead) throws IOException {
        assertThat(storage.quarantine(CHAIN)).isPresent();
        grow(isAhead ? 9 : 3);
        if (!isAhead) {
            try (LedgerStore store = storage.open(CHAIN, 1)) {
                byte[] unknown =
                        ByteBuffer.allocate(Long.BYTES).putLong(height - 1).array();
                store.commit(new WriteBatch().put(ColumnFamily.HEADERS, unknown, new byte[] {1}));
            }
        }
        Files.delete(quarantined.resolve(Quarantine.VERDICT_FILE));

        storage.open(CHAIN, 1).close();

        assertThat(quarantined).isNotEmptyDirectory();
    }

    /** Leaves an intact database in quarantine, and one at the genesis that the marker has counted. */
    private void quarantineAsRelease010() throws IOException {
        assertThat(storage.quarantine(CHAIN)).isPresent();
        assertThat(openedHeight()).isZero();
        Files.deleteIfExists(quarantined.resolve(Quarantine.VERDICT_FILE));
    }
}
