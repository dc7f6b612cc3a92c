package org.tallystick.cli.internal.start;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.DirectoryOwner;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.node.NetworkSetupCommands;
import org.tallystick.cli.internal.node.OpenNetworkOption;
import org.tallystick.cli.internal.start.TestnetLayout.Platform;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.setup.TestNetworkWriter;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a test network with gateways and monitoring. It starts nothing, and leaves no files if it fails. */
@Command(name = "testnet", description = "Write a test network with monitoring, for processes, Compose or Helm.")
public final class TestnetCommand implements Local {
    @Parameters(paramLabel = "DIR", description = "A new or empty directory. It gets the keys of all nodes.")
    private Path directory;

    @Option(names = "--for", paramLabel = "PLATFORM", description = "processes, compose or helm. Default: processes.")
    private Platform platform = Platform.PROCESSES;

    @Option(
            names = "--validators",
            paramLabel = "N",
            description = "Nodes that vote. Default: 4, or as many as the engine needs to tolerate a fault.")
    private Integer validators;

    @Option(names = "--observers", paramLabel = "N", description = "Nodes that do not vote. Default: 0.")
    private int observers;

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = "bft, poa, pow (experimental) or a plug-in. Default: bft.")
    private String engine = BftEngine.NAME;

    @Mixin
    private EnginePluginOption engineJars;

    @Mixin
    private OpenNetworkOption openNetwork;

    @Option(
            names = "--jar",
            paramLabel = "JAR",
            description = "Include this jar's contracts in the genesis. Repeatable.")
    private List<Path> jars = new ArrayList<>();

    @Mixin
    private JarOptions jarOptions;

    @Option(
            names = "--hosts",
            paramLabel = "HOST",
            split = ",",
            description = "For processes: the machines, which get the nodes in turn. Default: loopback.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "Prometheus listens here, the gateways on the next ports; Grafana and the peer ports are 100"
                    + " higher. Default: 8700.")
    private Integer basePort;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Of the ledger, the Compose project and the Helm release. Default: testnet.")
    private String name = "testnet";

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "The node's image, for compose and helm. Default: tallystick:latest.")
    private String image;

    @Override
    public Reply run(CommandContext program) throws IOException, GeneralSecurityException {
        validate();
        ConsensusEngine chosen = engineJars.named(engine);
        int count = validators == null ? chosen.faultModel().defaultClusterSize() : validators;
        TestnetLayout layout =
                new TestnetLayout(name, platform, count, observers, hosts, basePort == null ? 8700 : basePort);
        TestnetFiles files = new TestnetFiles(directory, layout, image == null ? "tallystick" : image);
        TestNetworkWriter writer = newWriter(chosen);
        boolean existed = Files.exists(directory);
        DirectoryOwner.makePrivate(directory);
        try {
            Genesis genesis = writer.write(layout.nodes().stream()
                    .map(node -> new TestNetworkWriter.Node(node.name(), node.isValidator(), layout.settingsOf(node)))
                    .toList());
            files.write();
            return reply(layout, genesis, files.instructions());
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            deleteOutput(existed, e);
            throw e;
        }
    }

    private void validate() throws IOException {
        if (!hosts.isEmpty() && platform != Platform.PROCESSES) {
            throw Exit.USAGE.because("--hosts applies only to --for processes; leave it out");
        } else if (image != null && platform == Platform.PROCESSES) {
            throw Exit.USAGE.because("--image applies only to containers; add --for compose or --for helm");
        } else if (!engineJars.jars().isEmpty() && platform != Platform.PROCESSES) {
            throw Exit.USAGE.because("--engine-jar applies only to --for processes; leave out --for");
        } else if (basePort != null && platform == Platform.HELM) {
            throw Exit.USAGE.because("--base-port does not apply to pods, whose ports are fixed; leave it out");
        } else if (Files.exists(directory) && !DirectoryOwner.isUnused(directory)) {
            throw Exit.USAGE.because(directory + " is not an empty directory; choose a new one");
        }
    }

    private TestNetworkWriter newWriter(ConsensusEngine chosen) throws IOException {
        TestNetworkWriter writer = new TestNetworkWriter(directory, name).engine(chosen, engineJars.jars());
        writer.genesis(openNetwork::applyTo);
        List<ContractCode> contracts = jarOptions.packageAll(jars);
        return writer.genesis(genesis -> contracts.forEach(code -> genesis.contract(ContractRef.of(code))));
    }

    /** The directory was empty or absent, so everything in it is this command's, except any rules for Git. */
    private void deleteOutput(boolean keepsDirectory, Exception failure) {
        try {
            for (String entry : AtomicFiles.namesIn(directory)) {
                if (!(keepsDirectory && entry.equals(GitIgnore.FILE))) {
                    AtomicFiles.deleteTree(directory.resolve(entry));
                }
            }
            if (!keepsDirectory) {
                Files.delete(directory);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private Reply reply(TestnetLayout layout, Genesis genesis, String instructions) {
        Hash id = GenesisCodec.chainId(genesis);
        List<Map<String, Object>> nodes = layout.nodes().stream()
                .map(node ->
                        object("name", node.name(), "validator", node.isValidator(), "gateway", layout.gatewayOf(node)))
                .toList();
        return Reply.ok(NetworkSetupCommands.summary(genesis, engineJars.registry()) + "Chain id:   " + id + "\n\n"
                        + instructions)
                .with("id", id)
                .with("nodes", nodes);
    }
}
