package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.api.GenesisFile;
import org.tallystick.benchmarks.cluster.node.ClusterEngine;
import org.tallystick.benchmarks.cluster.node.ClusterSetup;
import org.tallystick.cli.TallystickCli;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.fixtures.LedgerRules;
import org.tallystick.model.Genesis;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** Every way of creating a ledger gives the same one by default. The Spring Boot starter's tests compare theirs too. */
@Tag("smoke")
@Timeout(300)
class DefaultLedgerIT {
    @TempDir
    private Path directory;

    @Test
    void ofAnEmbeddedNode() {
        try (Tallystick ledger = Tallystick.open(directory)) {
            assertIsDefault(ledger.genesis());
        }
    }

    @Test
    void ofALocalCluster() {
        try (LocalCluster cluster = LocalCluster.in(directory).create()) {
            assertIsDefault(cluster.genesis());
        }
    }

    @Test
    void ofTheClusterBenchmark() throws Exception {
        ClusterEngine engine = new ClusterEngine(new BftEngine(), List.of());
        try (LocalCluster cluster = ClusterSetup.openOrCreate(directory, engine, 4, 1, false, false, Optional.empty())
                .cluster()) {
            assertIsDefault(cluster.genesis());
        }
    }

    @Test
    void ofANetworkAndOfATenantFromMemberCards() {
        Path home = directory.resolve("assen");
        Path card = home.resolve("card.json");
        Path template = directory.resolve("towns.json");
        cli("-d", home, "init", "assen");

        cli("-d", home, "create", "towns", card, "--out", genesisFile());
        cli("-d", home, "tenant", "template", template, card + "=assen.example:30303");

        assertIsDefault(GenesisFile.load(genesisFile()));
        assertIsDefault(LedgerTemplate.load(template).genesis("permits", List.of("assen")));
    }

    @Test
    void ofATestnet() {
        cli("testnet", directory);

        assertIsDefault(GenesisFile.load(genesisFile()));
    }

    @Test
    void ofADevnet() {
        try (ChildJvm devnet = ChildJvm.command(TallystickCli.class)
                .arguments("devnet", "-d", directory, "--nodes", 1)
                .start()) {
            await().atMost(Duration.ofMinutes(2))
                    .failFast(() -> !devnet.isAlive())
                    .until(() -> Files.exists(genesisFile()));
            devnet.process().destroy(); // so that it stops its node
            devnet.process().onExit().join();

            assertIsDefault(GenesisFile.load(genesisFile()));
        }
    }

    private Path genesisFile() {
        return directory.resolve("genesis.json");
    }

    private static void assertIsDefault(Genesis genesis) {
        assertThat(LedgerRules.of(genesis)).isEqualTo(LedgerRules.DEFAULT);
    }

    private static void cli(Object... words) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        assertThat(TallystickCli.run(output, output, arguments))
                .as("%s", output)
                .isZero();
    }
}
