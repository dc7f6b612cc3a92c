package org.tallystick.benchmarks.testnet;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.tallystick.benchmarks.EngineJarOption;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.cluster.counters.BlockCosts;
import org.tallystick.benchmarks.cluster.counters.NodeCounters;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.spi.consensus.ConsensusEngine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures standalone nodes in their default configuration, through the remote client. */
@Command(
        name = "testnet",
        sortOptions = false,
        description = {
            "Measures standalone nodes as users run them, through the remote client.",
            "Writes a network with `tallystick testnet`, starts each node with `tallystick run`, and sends token"
                    + " transfers to their HTTP gateways. Genesis, settings and JVM flags are those of the CLI;"
                    + " JAVA_OPTS adds flags for the nodes. Finally checks every balance on every node."
        })
public final class TestnetBenchCommand implements Callable<Integer> {
    private static final int MAX_NODES = 31;
    private static final int MAX_BASE_PORT = 65_000;

    /** The remote client has at most 256 submissions in flight, and a gateway allows a burst of 5,000 reads. */
    private static final int MAX_CLIENTS = 1_000;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Validators. Default: 4, or as many as the engine needs to tolerate a fault.")
    private Integer nodeCount;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            description = "The name of the consensus engine. Default: ${DEFAULT-VALUE}.")
    private String engineName = BftEngine.NAME;

    @Mixin
    private EngineJarOption engineJars;

    @Option(
            names = "--clients",
            paramLabel = "C",
            description =
                    "Accounts, each of which waits for a receipt before its next transfer. Default: ${DEFAULT-VALUE}.")
    private int clientCount = 50;

    @Option(names = "--warmup", paramLabel = "TIME", description = "Load that is not measured. Default: 20s.")
    private Duration warmup = Duration.ofSeconds(20);

    @Option(names = "--duration", paramLabel = "TIME", description = "Measurement period. Default: 30s.")
    private Duration duration = Duration.ofSeconds(30);

    @Option(
            names = "--cli",
            paramLabel = "FILE",
            description = "The CLI to run, such as one that install.sh has written. Default: this checkout's.")
    private Path cli;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "The gateways use the next ports, and the peers those 100 higher. Default: ${DEFAULT-VALUE}.")
    private int basePort = 18_700;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the result to FILE as one JSON object.")
    private Path json;

    private TestnetBenchCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        ConsensusEngine engine = engine();
        nodeCount = nodeCount == null ? engine.faultModel().defaultClusterSize() : nodeCount;
        require(nodeCount >= 1 && nodeCount <= MAX_NODES, "--nodes must be from 1 to " + MAX_NODES + ".");
        require(clientCount >= 1 && clientCount <= MAX_CLIENTS, "--clients must be from 1 to " + MAX_CLIENTS + ".");
        require(duration.toSeconds() >= 1, "--duration must be at least 1s.");
        require(basePort >= 1 && basePort <= MAX_BASE_PORT, "--base-port must be from 1 to " + MAX_BASE_PORT + ".");
        require(
                cli == null || (Files.isRegularFile(cli) && Files.isExecutable(cli)),
                "--cli must be an executable file.");
        Path program = cli == null ? StandaloneNodes.cliOfCheckout() : cli.toAbsolutePath();
        try (TemporaryDirectory directory = new TemporaryDirectory();
                StandaloneNodes nodes = new StandaloneNodes(
                        program, directory.path().resolve("testnet"), nodeCount, basePort, engineOptions(engine))) {
            TestnetReport report = run(nodes, engine);
            report.lines().forEach(spec.commandLine().getOut()::println);
            if (json != null) {
                Map<String, Object> fields = report.fields();
                fields.put("warmup_s", warmup.toMillis() / 1000.0);
                fields.put("node_flags", String.join(" ", nodes.flags()));
                Json.write(json, fields);
            }
            return ExitStatus.of(report.problems().isEmpty());
        }
    }

    private ConsensusEngine engine() {
        try {
            return engineJars.registry().named(engineName);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** The CLI has only the built-in engines, so it also gets the jar of a plug-in on this class path. */
    private List<String> engineOptions(ConsensusEngine engine) {
        List<String> options = new ArrayList<>(List.of("--engine=" + engine.name()));
        options.addAll(engineJars.arguments());
        Path jar = jarOf(engine.getClass());
        if (!jar.equals(jarOf(BftEngine.class))
                && Files.isRegularFile(jar)
                && !engineJars.jars().contains(jar)) {
            options.add("--engine-jar=" + jar);
        }
        return options;
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private TestnetReport run(StandaloneNodes nodes, ConsensusEngine engine) throws IOException, InterruptedException {
        spec.commandLine().getErr().println("starting " + nodeCount + " nodes");
        long start = System.nanoTime();
        nodes.start(Map.of());
        try (RemoteClients clients =
                new RemoteClients(GenesisCodec.chainId(nodes.genesis()), engine, nodes.gateways(), clientCount)) {
            Duration firstFinal = Duration.ofNanos(System.nanoTime() - start);
            nodes.counters(); // the first request for metrics loads classes
            clients.start();
            spec.commandLine().getErr().println("warming up for " + warmup.toSeconds() + " s");
            TimeUnit.NANOSECONDS.sleep(warmup.toNanos());
            spec.commandLine().getErr().println("measuring for " + duration.toSeconds() + " s");
            return measure(nodes, clients, firstFinal);
        }
    }

    private TestnetReport measure(StandaloneNodes nodes, RemoteClients clients, Duration firstFinal)
            throws IOException, InterruptedException {
        List<NodeCounters> before = nodes.counters();
        Duration cpuBefore = ProcessUsage.cpu(ProcessHandle.current());
        long start = System.nanoTime();
        clients.takeLatencies();
        TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        Histogram latencies = clients.takeLatencies();
        Duration window = Duration.ofNanos(System.nanoTime() - start);
        Duration cpu = ProcessUsage.cpu(ProcessHandle.current()).minus(cpuBefore);
        BlockCosts costs = BlockCosts.between(before, nodes.counters());
        List<Long> resident = nodes.residentMegabytes();
        return new TestnetReport(
                clientCount, window, latencies, cpu, costs, resident, firstFinal, clients.stopAndCheck());
    }
}
