package org.tallystick.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.devnet.DevnetFiles;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.SqlProjection;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** What {@code git add .} stages in a project in which nodes were created. */
@Timeout(300)
class GitIgnoreIT {
    private static final char[] PASSPHRASE = "a passphrase".toCharArray();

    @TempDir
    private Path project;

    @BeforeEach
    void createProject() throws IOException {
        Files.writeString(project.resolve("App.java"), "");
    }

    @Test
    void aNewNodeDirectoryIgnoresItselfBeforeThereIsARepository() throws Exception {
        runNode("ledger", Map.of(Setting.PROJECTION, "true"));
        type("-d assen init assen");

        assertThat(staged()).containsExactly("App.java");
    }

    @Test
    void anExistingDirectoryIgnoresItselfFromItsNextStartOrRestore() throws Exception {
        try (NodeSettings settings = settings("ledger", Map.of());
                Ledger ledger = settings.builder(List.of()).open()) {
            git("init");
            ledger.operations().backup(project.resolve("monday [1].backup")).join();
        }
        Files.delete(project.resolve("ledger/.gitignore"));
        runNode("ledger", Map.of());
        assertThat(staged()).containsExactly(".gitignore", "App.java");

        Path other = Files.createDirectory(project.resolve("other"));
        Files.copy(project.resolve("ledger/genesis.json"), other.resolve("genesis.json"));
        type(List.of("-d", "other", "store", "restore", "monday [1].backup"));
        assertThat(staged()).containsExactly(".gitignore", "App.java");
    }

    @Test
    void aNodeInTheProjectsRootHidesOnlyItsOwnFilesAndKeepsTheProjectsRules() throws Exception {
        Files.writeString(project.resolve(".gitignore"), "*.log");
        Files.writeString(project.resolve("build.log"), "");
        Files.writeString(Files.createDirectory(project.resolve("tenants")).resolve("Tenant.java"), "");

        runNode(".", Map.of(Setting.KEYS, "keys.p12", Setting.PROJECTION, "true"));
        String rules = Files.readString(project.resolve(".gitignore"));
        runNode(".", Map.of(Setting.KEYS, "keys.p12", Setting.PROJECTION, "true"));

        assertThat(staged()).containsExactly(".gitignore", "App.java", "tenants/Tenant.java");
        assertThat(project.resolve(".gitignore")).hasContent(rules).content().startsWith("*.log\n");
    }

    @Test
    void aNodeDirectoryThatBecomesARepositoryNoLongerHidesOtherFiles() throws Exception {
        runNode("ledger", Map.of());
        project = project.resolve("ledger");
        git("init");
        Files.writeString(project.resolve("notes.txt"), "");

        runNode(".", Map.of());

        assertThat(staged()).containsExactly(".gitignore", "notes.txt");
    }

    @Test
    void keysAndPassphrasesOutsideTheNodesDirectoryAreIgnored() throws Exception {
        git("init");
        Files.createDirectory(project.resolve("config"));

        runNode("ledger", Map.of(Setting.PASSPHRASE_FILE, "../config/secret", Setting.ACCOUNT, "../account.p12"));

        assertThat(staged()).containsExactly(".gitignore", "App.java", "config/.gitignore");
    }

    @Test
    void theFilesOfAnAssembledNodeAreIgnored() throws Exception {
        git("init");
        KeyFile.openOrCreate(project.resolve("alice.p12"), "alice", PASSPHRASE);
        Identity identity = Identity.openOrCreate(project.resolve("example.keys"), PASSPHRASE);

        new LedgerBuilder()
                .genesis(NodeSettings.singleNodeGenesis(
                        identity, identity.nodeId().key(), List.of()))
                .identity(identity)
                .storage(RocksDbStorage.at(project.resolve("example.store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine())
                .open()
                .close();

        assertThat(staged()).containsExactly(".gitignore", "App.java");
    }

    @Test
    void aKeyFileOutsideARepositoryGetsNoNeighbour() {
        KeyFile.openOrCreate(project.resolve("alice.p12"), "alice", PASSPHRASE);

        assertThat(project.resolve(".gitignore")).doesNotExist();
    }

    @Test
    void aNodeStartsIfTheRulesCannotBeWritten() throws Exception {
        Path rules = Files.createDirectories(project.resolve("ledger/.gitignore"));

        runNode("ledger", Map.of());

        assertThat(rules).isEmptyDirectory();
    }

    @Test
    void hostsClustersAndDevnetsIgnoreThemselves() throws Exception {
        try (NodeSettings settings = settings("host", Map.of(Setting.TENANTS, "true"))) {
            NodeHost.builder(settings).open().close();
        }
        LocalCluster.in(project.resolve("cluster")).create().close();
        DevnetFiles.write(project.resolve("devnet"));

        assertThat(staged()).containsExactly("App.java");
    }

    @Test
    void theDeploymentFilesOfATestnetAreStagedWithoutItsSecrets() throws Exception {
        type("testnet chart --for helm --validators 1");
        type("testnet compose --for compose --validators 1");

        assertThat(staged())
                .contains("chart/values.yaml", "chart/genesis.json", "compose/compose.yaml")
                .noneMatch(file -> file.contains("/node1/") || file.endsWith("secrets.yaml"));
    }

    private NodeSettings settings(String directory, Map<Setting, String> further) {
        Map<Setting, String> all = new HashMap<>(further);
        all.put(Setting.DIRECTORY, project.resolve(directory).toString());
        all.put(Setting.LISTEN, "127.0.0.1:0");
        all.put(Setting.DEVELOPMENT, "true");
        return new NodeSettings("", all);
    }

    private void runNode(String directory, Map<Setting, String> further) {
        try (NodeSettings settings = settings(directory, further)) {
            Optional<SqlProjection> projection = Optional.ofNullable(further.get(Setting.PROJECTION))
                    .map(enabled -> SqlProjection.embedded(settings.path(Setting.DIRECTORY)));
            try (Ledger ledger = settings.addServices(settings.builder(List.of()), projection)
                    .open()) {
                settings.client(ledger)
                        .call(new TokenContract.CreateAsset("A" + ledger.head().height(), 0, Optional.empty()))
                        .join();
            }
        }
    }

    private void type(String command) {
        type(List.of(command.split(" ", -1)));
    }

    private void type(List<String> command) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(project), Map.of(), output, output, Optional.empty())
                .execute(command.toArray(String[]::new));
        assertThat(code).as("%s", output).isZero();
    }

    private List<String> staged() throws Exception {
        git("init");
        git("add", ".");
        return git("ls-files");
    }

    /** Runs Git without the developer's own ignore rules. */
    private List<String> git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.excludesFile="));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        Process git = builder.start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
