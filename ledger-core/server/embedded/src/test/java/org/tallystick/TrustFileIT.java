package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.TrustFile;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.JoinCheckpoint;
import org.tallystick.proof.Checkpoint;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;

/** The trust file that a node keeps, and joining with another node's. */
@Timeout(300)
class TrustFileIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String ANY_PORT = "127.0.0.1:0";

    @TempDir
    private Path temporary;

    private TallystickBuilder node(String name) {
        return Tallystick.builder(temporary.resolve(name)).listen(ANY_PORT);
    }

    private TallystickBuilder node(String name, Tallystick peer) {
        return node(name).peers(peer.operations().listenAddress());
    }

    private Path fileOf(String name) {
        return temporary.resolve(name).resolve(TrustFile.NAME);
    }

    private Checkpoint stored(String name) {
        return TrustFile.load(fileOf(name)).checkpoint();
    }

    private Path joinCheckpointOf(String name) {
        return temporary.resolve(name).resolve(JoinCheckpoint.FILE);
    }

    @Test
    void theFileExistsAfterOpeningAndFollowsTheChainUntilTheNodeCloses() throws IOException {
        long last;
        try (Tallystick ledger = node("first").open()) {
            assertThat(TrustFile.load(fileOf("first"))).isEqualTo(ledger.trust());
            ledger.log("orders").append("3 lamps").join();
            await().atMost(PATIENCE)
                    .until(() -> stored("first").equals(ledger.trust().checkpoint()));
            ledger.log("orders").append("a chair").join();
            assertThat(TrustFile.load(ledger.trustFile())).isEqualTo(ledger.trust());
            ledger.log("orders").append("a table").join();
            last = ledger.head().height();
        }
        assertThat(stored("first").height()).isEqualTo(last);

        Files.delete(fileOf("first"));
        try (Tallystick ledger = node("first").open()) {
            assertThat(stored("first")).isEqualTo(ledger.trust().checkpoint());
        }
    }

    @Test
    void aFailureToWriteIsAWarningUntilItIsFixed() throws IOException {
        Path obstacle = temporary.resolve("first/" + TrustFile.NAME + ".draft");
        node("first").open().close();
        Files.delete(fileOf("first"));
        Files.createDirectories(obstacle.resolve("entry"));

        try (Tallystick ledger = node("first").open()) {
            ledger.log("orders").append("3 lamps").join();
            await().atMost(PATIENCE).until(() -> ledger.health().describe().contains("The trust file"));
            assertThatThrownBy(ledger::trustFile).hasMessageContaining("cannot be written");

            AtomicFiles.deleteTree(obstacle);
            await().atMost(PATIENCE).until(() -> !ledger.health().describe().contains("The trust file"));
            assertThat(stored("first").height()).isPositive();
        }
    }

    @Test
    void aNodeThatJoinsWithTheGrownLedgersFileRefusesTheFoundersEarlyCopy() throws IOException {
        Path grown = temporary.resolve("grown.json");
        try (Tallystick first = node("first").open();
                Tallystick late = node("late", first).join(first.genesisFile())) {
            first.log("orders").append("3 lamps").join();
            assertThatThrownBy(late::trustFile).hasMessageContaining("until it has caught up");
        }
        assertThat(fileOf("late")).doesNotExist();
        AtomicFiles.copyTree(temporary.resolve("first"), temporary.resolve("copy"));
        AtomicFiles.deleteTree(temporary.resolve("late"));

        try (Tallystick first = node("first").open();
                Tallystick second = node("second", first).join(first.trustFile())) {
            assertThat(fileOf("second")).doesNotExist();
            first.addValidators(second.card()).join();
            assertThat(stored("first").config().validators().size()).isEqualTo(2);
            Files.copy(first.trustFile(), grown);

            refuseTheCopy(grown);

            try (Tallystick late = node("late", first).open()) {
                first.addValidators(late.card()).join();
                late.ready().join();
                assertThat(late.log("orders").get(0).join().orElseThrow().text())
                        .isEqualTo("3 lamps");
                assertThat(late.chain().block(1).join()).isPresent();
                await().atMost(PATIENCE).until(() -> Files.notExists(joinCheckpointOf("late")));
            }
            node("late", first).join(grown).close();
            assertThat(joinCheckpointOf("late")).doesNotExist();
        }
    }

    /** The copy admits the joining node, and has a longer chain. A node with only the genesis follows it. */
    private void refuseTheCopy(Path grown) {
        Checkpoint trusted = TrustFile.load(grown).checkpoint();
        try (Tallystick copy = node("copy").open()) {
            while (copy.head().height() < trusted.height() + 5) {
                copy.log("orders").append("300 lamps").join();
            }
            node("late", copy).join(grown).close();
            try (Tallystick late = node("late", copy).open();
                    Tallystick credulous = node("credulous", copy).join(copy.genesisFile())) {
                copy.addGovernors(late.card(), credulous.card()).join();
                await().atMost(PATIENCE).until(() -> credulous.head().height() > trusted.height());
                await().atMost(PATIENCE).until(() -> !late.operations().peers().isEmpty());
                await().during(Duration.ofSeconds(3)).until(() -> late.head().height() == 0);

                assertThat(late.health().isRunning()).isFalse();
                assertThat(TrustFile.load(late.trustFile()).checkpoint()).isEqualTo(trusted);
                assertThat(TrustFile.load(late.genesisFile()).hasCheckpoint()).isFalse();
            }
        }
    }

    @Test
    void aRestoreDropsTheCheckpointOfTheJoin() throws IOException {
        Path backup = temporary.resolve("backup");
        Path given = temporary.resolve("given.json");
        try (Tallystick first = node("first").open()) {
            first.operations().backup(backup).join();
            first.log("orders").append("3 lamps").join();
            Files.copy(first.trustFile(), given);
            node("second", first).join(given).close();
        }
        assertThat(joinCheckpointOf("second")).exists();

        try (NodeSettings settings = NodeSettings.load(temporary.resolve("second"), Map.of())) {
            AtomicFiles.deleteTree(settings.file("store"));
            settings.restore(backup, RocksDbStorage.at(settings.file("store")), settings.genesis());
        }

        try (Tallystick second = node("second").join(given)) {
            assertThat(second.trust().checkpoint().height()).isZero();
        }
    }

    @Test
    void theSettingsGenesisAndCheckpointTakeATrustFileWithItsPeers() throws IOException {
        Path given = temporary.resolve("given.json");
        List<String> peers = List.of("127.0.0.1:1");
        Checkpoint checkpoint;
        try (Tallystick first = node("first").open()) {
            first.log("orders").append("3 lamps").join();
            checkpoint = first.trust().checkpoint();
            new TrustFile(first.genesis(), checkpoint, peers).save(given);
        }

        try (Tallystick node = node("a").setting("genesis", given.toString()).open()) {
            assertThat(node.trust().checkpoint()).isEqualTo(checkpoint);
        }
        node("b").join(given).close();
        assertThat(GenesisFile.read(temporary.resolve("b/genesis.json")).peers())
                .isEqualTo(peers);
        Files.writeString(joinCheckpointOf("b"), "damaged");
        assertThatThrownBy(node("b")::open).hasMessageContaining("join again");
        node("b").join(given).close();

        assertThatThrownBy(node("first").setting("checkpoint", TrustFile.NAME)::open)
                .hasMessageContaining("under another name");
        Path genesis = temporary.resolve("first/genesis.json");
        try (Tallystick node = node("c").setting("checkpoint", given.toString()).join(genesis)) {
            assertThat(node.trust().checkpoint()).isEqualTo(checkpoint);
        }

        Files.copy(temporary.resolve("b/genesis.json"), genesis, StandardCopyOption.REPLACE_EXISTING);
        try (Tallystick first = node("first").open()) {
            first.log("orders").append("a chair").join();
            assertThat(TrustFile.load(first.trustFile()).peers()).isEqualTo(peers);
        }
    }
}
