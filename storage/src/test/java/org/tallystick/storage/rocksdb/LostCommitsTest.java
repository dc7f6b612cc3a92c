package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.testkit.node.ChainWorkload;

/** A check changes no file, and neither a check nor a start hides that a log has lost durable commits. */
@Tag("slow")
class LostCommitsTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();
    private static final Hash CHAIN = GenesisCodec.chainId(GENESIS);

    @TempDir
    Path directory;

    private long height;

    /** Leaves a store that was closed, and a copy of it as a killed process would leave it. */
    @BeforeEach
    void createStores() throws IOException {
        Path closed = directory.resolve("closed");
        try (LedgerStore store = open(closed)) {
            height = grow(store);
            store.journal().append(List.of(new VoteJournal.Entry(1, new byte[] {1, 2, 3})));
            copy(closed, directory.resolve("killed"));
        }
    }

    private static void copy(Path store, Path target) throws IOException {
        for (Path file : files(store)) {
            Path copy = target.resolve(store.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }

    private static LedgerStore open(Path store) {
        return RocksDbStorage.at(store).open(CHAIN, FinalChain.SCHEMA_VERSION);
    }

    private static long grow(LedgerStore store) {
        FinalChain chain = FinalChain.open(store, GENESIS);
        for (int i = 0; i < 10; i++) {
            ChainWorkload.step(chain);
        }
        return chain.head().height();
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Map<Path, String> fingerprint(Path root) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (Path file : files(root)) {
            files.put(file, Sha256.hash(Files.readAllBytes(file)) + " " + Files.getLastModifiedTime(file));
        }
        return files;
    }

    private static StoreReport verifyUnchanged(Path store) throws IOException {
        Map<Path, String> before = fingerprint(store);
        StoreReport report = LedgerStores.verify(RocksDbStorage.at(store), GENESIS, true);
        assertThat(fingerprint(store)).isEqualTo(before);
        return report;
    }

    private static Path lastFile(Path folder, String suffix) throws IOException {
        return files(folder).stream()
                .filter(file -> file.toString().endsWith(suffix))
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private static int usedBytes(byte[] content) {
        int end = content.length;
        while (content[end - 1] == 0) {
            end--;
        }
        return end;
    }

    /** Flips a bit at an offset, which counts from the end of the used part if it is negative. */
    private static Bytes flip(Path file, int offset) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[offset < 0 ? usedBytes(content) + offset : offset] ^= 1;
        Files.write(file, content);
        return Bytes.wrap(content);
    }

    private static List<Bytes> evidence(Path store) throws IOException {
        List<Bytes> contents = new ArrayList<>();
        for (Path file : files(store.resolve("logs.damaged"))) {
            contents.add(Bytes.wrap(Files.readAllBytes(file)));
        }
        return contents;
    }

    @ParameterizedTest
    @CsvSource({"closed", "killed"})
    void aCheckOfAnIntactStoreSeesAllBlocksAndChangesNothing(String name) throws IOException {
        Files.writeString(directory.resolve(name).resolve("votes/new.tmp"), "an interrupted segment");

        StoreReport report = verifyUnchanged(directory.resolve(name));

        assertThat(report.findings()).isEmpty();
        assertThat(report.height()).isEqualTo(height);
    }

    @ParameterizedTest
    @CsvSource({
        "killed,commits,3",
        "killed,commits,100",
        "killed,commits,-40",
        "killed,.log,200",
        "closed,.log,200",
        "closed,.log,-40"
    })
    void aFlippedBitInALogIsReportedAndAStartKeepsThatLog(String name, String suffix, int offset) throws IOException {
        Path store = directory.resolve(name);
        Bytes corrupt = flip(lastFile(store.resolve("db"), suffix), offset);

        assertThat(verifyUnchanged(store).findings())
                .anyMatch(finding -> finding.what().contains("lost"));

        open(store).close();
        open(store).close();
        assertThat(evidence(store)).containsOnlyOnce(corrupt);
    }

    @Test
    void aSecondLossKeepsTheEvidenceOfTheFirst() throws IOException {
        Path store = directory.resolve("closed");
        Bytes first = flip(lastFile(store.resolve("db"), ".log"), -40);
        try (LedgerStore opened = open(store)) {
            grow(opened);
        }
        Bytes second = flip(lastFile(store.resolve("db"), ".log"), -40);

        open(store).close();

        assertThat(evidence(store)).contains(first, second);
    }

    @ParameterizedTest
    @CsvSource({"delete", "empty", "truncate", "zeroTail", "zeroLastBytes"})
    void aLostTailOfTheCommitLogIsReportedByACheckAndByEveryStart(String damage) throws IOException {
        Path store = directory.resolve("killed");
        Path log = lastFile(store, CommitLog.FILE);
        byte[] content = Files.readAllBytes(log);
        int used = usedBytes(content);
        switch (damage) {
            case "delete" -> Files.delete(log);
            case "empty" -> Files.write(log, new byte[0]);
            case "truncate" -> Files.write(log, Arrays.copyOf(content, used / 2));
            case "zeroTail" -> Files.write(log, Arrays.copyOf(Arrays.copyOf(content, used / 2), content.length));
            default -> Files.write(log, Arrays.copyOf(Arrays.copyOf(content, used - 1), content.length));
        }

        assertThat(verifyUnchanged(store).findings()).singleElement().isInstanceOf(StoreReport.BadLog.class);

        for (int start = 0; start < 2; start++) {
            try (LedgerStore opened = open(store)) {
                assertThat(opened.warnings()).anyMatch(warning -> warning.contains("logs.damaged"));
            }
        }
        assertThat(verifyUnchanged(store).findings()).isEmpty();
    }

    @Test
    void aTornLastCommitIsNoFinding() throws IOException {
        Path store = directory.resolve("killed");
        Path mark = lastFile(store, DurabilityMark.FILE);
        Path log = lastFile(store, CommitLog.FILE);
        byte[] markBefore;
        byte[] content;
        Path torn = directory.resolve("torn");
        try (LedgerStore opened = open(store)) {
            FinalChain chain = FinalChain.open(opened, GENESIS);
            ChainWorkload.step(chain);
            ChainWorkload.step(chain);
            markBefore = Files.readAllBytes(mark);
            ChainWorkload.step(chain);
            content = Files.readAllBytes(log);
            copy(store, torn);
        }
        Arrays.fill(content, usedBytes(content) - 40, content.length, (byte) 0);
        Files.write(lastFile(torn, CommitLog.FILE), content);
        Files.write(lastFile(torn, DurabilityMark.FILE), markBefore);

        assertIntact(torn);
    }

    /** A power cut can leave any earlier mark. */
    @Test
    void aLostUpdateOfTheMarkIsNoFinding() throws IOException {
        Path store = directory.resolve("closed");
        Files.write(lastFile(store, DurabilityMark.FILE), Files.readAllBytes(directory.resolve("killed/db/sequence")));

        assertIntact(store);
    }

    @ParameterizedTest
    @CsvSource({"killed,commits,delete", "killed,commits,empty", "killed,commits,zero", "closed,.log,truncate"})
    void aLogThatIsLostTogetherWithTheMarkIsReported(String name, String log, String damage) throws IOException {
        Path store = directory.resolve(name);
        for (Path file : List.of(lastFile(store.resolve("db"), log), lastFile(store, DurabilityMark.FILE))) {
            byte[] content = Files.readAllBytes(file);
            switch (damage) {
                case "delete" -> Files.delete(file);
                case "empty" -> Files.write(file, new byte[0]);
                case "zero" -> Files.write(file, new byte[content.length]);
                default -> Files.write(file, Arrays.copyOf(content, content.length - 10));
            }
        }

        assertThat(verifyUnchanged(store).findings()).singleElement().isInstanceOf(StoreReport.BadLog.class);

        try (LedgerStore opened = open(store)) {
            assertThat(opened.warnings()).anyMatch(warning -> warning.contains("logs.damaged"));
        }
        assertThat(verifyUnchanged(store).findings()).isEmpty();
    }

    private static void assertIntact(Path store) throws IOException {
        assertThat(verifyUnchanged(store).findings()).isEmpty();
        open(store).close();
        assertThat(store.resolve("logs.damaged")).doesNotExist();
    }

    @Test
    void aCheckReportsACorruptVote() throws IOException {
        Path store = directory.resolve("closed");
        flip(lastFile(store, ".votes"), SegmentScan.FIRST_FRAME + Frame.HEADER);

        assertThat(verifyUnchanged(store).findings())
                .anyMatch(finding -> finding.what().contains("vote journal"));
    }

    @Test
    void aCheckCreatesNoStoreAndRefusesAnOpenOne() {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> LedgerStores.verify(RocksDbStorage.at(missing), GENESIS, true))
                .hasMessageContaining("there is no ledger");
        assertThat(missing).doesNotExist();

        Path store = directory.resolve("closed");
        try (LedgerStore opened = open(store)) {
            assertThatThrownBy(() -> LedgerStores.verify(RocksDbStorage.at(store), GENESIS, true))
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.LOCKED));
            grow(opened);
        }
    }

    @Test
    void aDatabaseWithAnotherSchemaIsLeftUntouched() throws IOException {
        Path store = directory.resolve("killed");
        Map<Path, String> before = fingerprint(store.resolve("db"));

        assertThatThrownBy(() -> RocksDbStorage.at(store).open(CHAIN, FinalChain.SCHEMA_VERSION + 1))
                .isInstanceOf(StorageException.class);

        assertThat(fingerprint(store.resolve("db"))).isEqualTo(before);
    }
}
