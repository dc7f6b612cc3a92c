package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;

/** Tests network creation and single-node clusters. {@link LocalClusterIT} covers multiple nodes and processes. */
@Timeout(300)
class LocalClusterTest {
    @TempDir
    private Path directory;

    private LocalCluster.Builder oneValidator() {
        return LocalCluster.in(directory).validators(1).contract(new Notebook());
    }

    @Test
    void theGenesisHasValidatorsObserversAndGovernorsButNoNonMembers() {
        LocalCluster.Builder builder =
                LocalCluster.in(directory).observers(1).nonMembers(1).network("towns");
        try (LocalCluster cluster = builder.create()) {
            Genesis genesis = cluster.genesis();
            Governance governance = genesis.governance().orElseThrow();

            assertThat(cluster.size()).isEqualTo(6);
            assertThat(genesis.network()).isEqualTo("towns");
            assertThat(genesis.lists(TokenContract.ID)).isTrue();
            assertThat(genesis.config().validators().validators()).hasSize(4).contains(cluster.validator(3));
            assertThat(genesis.admits(cluster.identity(4).nodeId())).isTrue();
            assertThat(genesis.admits(cluster.identity(5).nodeId())).isFalse();
            assertThat(governance.threshold()).isEqualTo(3);
            assertThat(governance.governors())
                    .hasSize(4)
                    .contains(new Governor(
                            "node-2",
                            AccountCodec.idOf(cluster.governorKey(2).publicKey()),
                            cluster.recoveryKey(2).publicKey()));
        }
    }

    @Test
    @Tag("slow")
    void everyNodeWritesAndAdmitsKeysEvenIfItsAccountIsNoGovernor() {
        try (LocalCluster cluster =
                oneValidator().observers(1).governors("council").create().startAll()) {
            cluster.awaitRunning();
            for (int index = 0; index < cluster.size(); index++) {
                Ledger node = cluster.node(index);
                AccountClient clerk = node.account(cluster.accountKey("clerk " + index));

                node.log("node-" + index).append("entry").join();
                node.log("clerk-" + index).as(clerk).append("entry").join();

                assertThat(node.query(new MembersContract.OrganisationOf(clerk.id()))
                                .join())
                        .contains("node-0");
            }
        }
    }

    @Test
    void anEngineThatCannotChangeItsValidatorsGetsNoGovernors() {
        try (LocalCluster cluster =
                LocalCluster.in(directory).engine(new PoaEngine()).create()) {
            assertThat(cluster.genesis().engine()).isEqualTo(PoaEngine.NAME);
            assertThat(cluster.genesis().governance()).isEmpty();
        }
    }

    @Test
    void namesMustFitTheNodesAndTheClusterInTheDirectory() {
        assertThatThrownBy(() -> oneValidator().names("assen", "breda").create())
                .hasMessageContaining("1 different");
        assertThat(LocalCluster.existsIn(directory)).isFalse();

        oneValidator().names("assen").create().close();

        assertThatThrownBy(() -> oneValidator().names("breda").create()).hasMessageContaining("has the nodes [assen]");
    }

    @Test
    void aCreationThatWasKilledBeforeItsLastFileIsResumed() throws IOException {
        Object validators;
        try (LocalCluster first = LocalCluster.in(directory).create()) {
            validators = first.genesis().validators();
        }
        Files.delete(directory.resolve("genesis.json"));

        try (LocalCluster resumed = LocalCluster.in(directory).create()) {
            assertThat(resumed.genesis().validators()).isEqualTo(validators);
        }
    }

    @Test
    void anotherProcessSeesTheSameKeysAndAddressesAndAnotherClusterDoesNot() {
        try (LocalCluster cluster = oneValidator().create();
                LocalCluster attached = LocalCluster.attach(directory);
                LocalCluster other = LocalCluster.in(directory.resolve("other")).create()) {
            assertThat(attached.genesis()).isEqualTo(cluster.genesis());
            assertThat(attached.validator(0)).isEqualTo(cluster.validator(0)).isNotEqualTo(other.validator(0));
            assertThat(attached.address(0)).isEqualTo(cluster.address(0)).isNotEqualTo(other.address(0));
            assertThat(attached.accountKey("alice").publicKey())
                    .isEqualTo(cluster.accountKey("alice").publicKey())
                    .isNotEqualTo(cluster.accountKey("bob").publicKey())
                    .isNotEqualTo(other.accountKey("alice").publicKey());
        }
    }

    @Test
    void aNodeHasAnOrdinaryDirectory() throws IOException {
        try (LocalCluster cluster = oneValidator().create();
                NodeSettings settings = NodeSettings.load(cluster.directory(0), Map.of())) {
            assertThat(settings.genesis()).isEqualTo(cluster.genesis());
            assertThat(settings.validator("node-0")).isEqualTo(cluster.validator(0));
            assertThat(settings.account().publicKey())
                    .isEqualTo(cluster.governorKey(0).publicKey());
            assertThat(settings.recoveryKey(false).publicKey())
                    .isEqualTo(cluster.recoveryKey(0).publicKey());
        }
    }

    @Test
    void theLogTheKeyValueStoreAndTheTokenNeedNoSetup() {
        try (LocalCluster cluster =
                LocalCluster.in(directory).validators(1).create().startAll()) {
            Ledger ledger = cluster.node(0);
            AccountClient alice = ledger.account(cluster.accountKey("alice"));

            AppendOnlyLog log = ledger.log("orders");
            long index = log.append("3 lamps").join();
            KeyValueStore prices = ledger.keyValueStore("prices");
            prices.put("lamp", "120").join();
            alice.call(new TokenContract.Issue("EUR", alice.id(), Amount.of(5))).join();

            assertThat(log.prove(index).join().verify(ledger.lightClient()).text())
                    .isEqualTo("3 lamps");
            assertThat(prices.get("lamp").join().orElseThrow().text()).isEqualTo("120");
            assertThat(ledger.query(new TokenContract.BalanceOf(TokenContract.assetId(alice.id(), "EUR"), alice.id()))
                            .join())
                    .isEqualTo(Amount.of(5));
        }
    }

    @Test
    void aClusterResumesWithItsBlocksAndLeavesAPortThatIsTakenByThen() throws IOException {
        try (ServerSocket intruder = new ServerSocket()) {
            InetSocketAddress firstAddress;
            try (LocalCluster cluster = oneValidator().create().startAll()) {
                cluster.decide(new Notebook.WritePage(1, "kept"));
                cluster.stop(0);
                firstAddress = cluster.address(0);
                intruder.bind(firstAddress);
            }

            try (LocalCluster cluster = oneValidator().create().startAll()) {
                assertThat(cluster.address(0)).isNotEqualTo(firstAddress);
                assertThat(cluster.node(0).query(new Notebook.ReadPage(1)).join())
                        .contains(new Notebook.PageContent("kept"));
            }
        }
    }

    @Test
    void aMajorityOfGovernorsDecidesAndARevertIsThrown() {
        try (LocalCluster cluster =
                oneValidator().governors("assen", "breda", "cuijk").create()) {
            assertThatThrownBy(() -> cluster.decide(new Notebook.WritePage(1, "early")))
                    .hasMessageContaining("needs a node in this JVM");
            Ledger node = cluster.start(0);

            cluster.decide(new Notebook.WritePage(1, "decided"));

            assertThat(node.query(new Notebook.ReadPage(1)).join()).contains(new Notebook.PageContent("decided"));
            cluster.awaitRunning();
            cluster.awaitHeight(node.head().height());
            assertThatThrownBy(() -> cluster.decide(new Notebook.WritePage(1, "again")))
                    .hasMessageContainingAll("has reverted", "PageTaken");
        }
    }

    @Test
    void waitingInVainNamesTheStateOfEachNodeAndAClosedClusterStartsNothing() {
        LocalCluster cluster =
                oneValidator().observers(1).timeout(Duration.ofMillis(50)).create();
        try (cluster) {
            assertThatThrownBy(() -> cluster.awaitHeight(0)).hasMessageContaining("no node to wait for");
            cluster.start(0);

            assertThatThrownBy(() -> cluster.awaitHeight(1_000))
                    .hasMessageContainingAll("height 1000", "node-0: ", "at height 0", "node-1: stopped");
            assertThatThrownBy(() -> cluster.awaitRunning(1)).hasMessage("node-1 is not started");
            assertThatThrownBy(() -> cluster.node(1)).hasMessage("node-1 does not run in this JVM");
        }

        assertThat(cluster.nodes()).isEmpty();
        assertThatThrownBy(() -> cluster.start(0)).hasMessage("the cluster is closed");
    }
}
