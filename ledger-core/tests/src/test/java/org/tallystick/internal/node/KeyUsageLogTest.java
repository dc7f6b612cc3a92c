package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.KeyUsageLog;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.testkit.SimCrypto;

/** When a node's watermark says that its key is unused. */
class KeyUsageLogTest {
    private static final Hash CHAIN = Sha256.hash(new byte[] {1});
    private static final Hash OTHER_CHAIN = Sha256.hash(new byte[] {2});

    @TempDir
    private Path directory;

    private Path home;

    @BeforeEach
    void createKeys() throws IOException {
        home = Files.createDirectory(directory.resolve("home"));
        new KeyUsageLog(Files.writeString(home.resolve("node.p12"), "keys")).create();
    }

    private static WatermarkTracker open(Path keys, WatermarkStore store, Hash chain) {
        return new WatermarkTracker(
                new WatermarkConfig(store, Set.of(), Optional.of(new KeyUsageLog(keys.resolve("node.p12")))),
                chain,
                new NodeId(SimCrypto.nodeKey(0).publicKey()),
                new SplittableRandom(1));
    }

    private static boolean isUnusedOnEmptyDisk(Path keys, Hash chain) {
        return open(keys, new InMemoryWatermarkStore(), chain).watermark().isUnused();
    }

    @Test
    void aNewKeyIsUnusedAcrossRestartsUntilItsFirstVote() {
        WatermarkStore store = new FileWatermarkStore(home.resolve("watermarks"));
        open(home, store, CHAIN).raise(new SigningPosition(1, 0, 0));
        assertThat(open(home, store, CHAIN).watermark().isUnused()).isTrue();
        open(home, store, CHAIN).raise(new SigningPosition(1, 1, 1));
        assertThat(open(home, store, CHAIN).watermark().isUnused()).isFalse();
    }

    @Test
    void aKeyIsNewToEachLedgerOnce() {
        assertThat(isUnusedOnEmptyDisk(home, CHAIN)).isTrue();
        assertThat(isUnusedOnEmptyDisk(home, OTHER_CHAIN)).isTrue();
        assertThat(isUnusedOnEmptyDisk(home, CHAIN)).isFalse();
    }

    @Test
    void aBackupFromBeforeTheFirstStartShowsNothing() throws IOException {
        Path backup = Files.createDirectory(directory.resolve("backup"));
        for (String name : List.of("node.p12", "node.p12.ledgers")) {
            Files.copy(home.resolve(name), backup.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        assertThat(isUnusedOnEmptyDisk(home, CHAIN)).isTrue();
        assertThat(isUnusedOnEmptyDisk(backup, CHAIN)).isFalse();

        Files.move(
                backup.resolve("node.p12.ledgers"),
                home.resolve("node.p12.ledgers"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(isUnusedOnEmptyDisk(home, CHAIN)).isFalse();
    }

    @Test
    void theDirectoryMayBeRenamedButTheLogMustExist() throws IOException {
        Path renamed = Files.move(home, directory.resolve("renamed"));
        assertThat(isUnusedOnEmptyDisk(renamed, CHAIN)).isTrue();
        Files.delete(renamed.resolve("node.p12.ledgers"));
        assertThat(isUnusedOnEmptyDisk(renamed, OTHER_CHAIN)).isFalse();
    }
}
