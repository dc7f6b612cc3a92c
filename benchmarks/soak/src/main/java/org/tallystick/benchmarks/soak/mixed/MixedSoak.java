package org.tallystick.benchmarks.soak.mixed;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDB;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Subscription;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.driver.Driver;
import org.tallystick.benchmarks.driver.LoadOperation;
import org.tallystick.benchmarks.driver.Schedule;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.benchmarks.launch.Launcher;
import org.tallystick.benchmarks.launch.Testnet;
import org.tallystick.benchmarks.soak.mixed.Criterion.Reading;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.token.TokenContract.Transferred;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs standalone nodes in limited memory under a steady mix of requests, and checks that their resources level off. */
@Command(
        name = "mixed",
        sortOptions = false,
        description = {
            "Checks that the resources of standalone nodes level off under mixed load.",
            "Each node has a gateway, an SQL projection and pruning. Its JVM is sized for --memory-mb as in a container,"
                    + " and the run fails if its resident memory ever exceeds that. JAVA_OPTS adds flags for the nodes."
                    + " Needs Linux and a JDK. A much shorter run than the default fails, because caches are still filling."
        })
public final class MixedSoak implements Callable<Integer> {
    private static final int SAMPLES = 120;
    private static final Duration MIN_SAMPLE_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_NODES = 16;
    private static final int ROUNDS_PER_READ = 2;

    @Spec
    private CommandSpec spec;

    @Option(names = "--duration", paramLabel = "TIME", description = "How long the load lasts. Default: 1h.")
    private Duration duration = Duration.ofHours(1);

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Gets mixed.json and mixed.svg after each sample, heap histograms, and the nodes' logs.")
    private Path out;

    @Option(names = "--nodes", paramLabel = "N", description = "Validators. Default: ${DEFAULT-VALUE}.")
    private int nodeCount = 4;

    @Option(names = "--memory-mb", paramLabel = "MB", description = "Memory of each node. Default: ${DEFAULT-VALUE}.")
    private int memoryLimit = 512;

    @Option(
            names = "--rate",
            paramLabel = "R",
            description = "Rounds of writes per second; half as many other requests. Default: ${DEFAULT-VALUE}.")
    private int rate = 6;

    @Option(
            names = "--writers",
            paramLabel = "W",
            description =
                    "Accounts that make a transfer and a key-value write in each round. Default: ${DEFAULT-VALUE}.")
    private int writersPerRound = 12;

    @Option(names = "--keep-blocks", paramLabel = "N", description = "Blocks to retain. Default: ${DEFAULT-VALUE}.")
    private int keepBlocks = 1_000;

    @Option(
            names = "--maintenance",
            paramLabel = "TIME",
            description = "Interval of a new epoch and a backup, both through the CLI. Default: 8m.")
    private Duration maintenanceInterval = Duration.ofMinutes(8);

    @Option(names = "--cli", paramLabel = "FILE", description = "The CLI to run. Default: this checkout's.")
    private Path cli;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "The gateways use the next ports, and the peers those 100 higher. Default: ${DEFAULT-VALUE}.")
    private int basePort = 19_300;

    private final List<RemoteLedger> ledgers = new ArrayList<>();
    private final List<NodeProbe> probes = new ArrayList<>();
    private MixedReport report;
    private int backups;

    private MixedSoak() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(Files.isDirectory(Path.of("/proc/self/fd")), "This test needs Linux.");
        require(nodeCount >= 1 && nodeCount <= MAX_NODES, "--nodes must be from 1 to " + MAX_NODES + ".");
        require(rate >= 1, "--rate must be at least 1.");
        require(
                writersPerRound >= 1 && writersPerRound <= Writers.ACCOUNTS,
                "--writers must be from 1 to " + Writers.ACCOUNTS + ".");
        require(duration.compareTo(MIN_SAMPLE_INTERVAL) >= 0, "--duration must be at least 10s.");
        RocksDB.loadLibrary();
        Files.createDirectories(out);
        report = new MixedReport(memoryLimit);
        Path program = cli == null ? Testnet.cliOfCheckout() : cli.toAbsolutePath();
        try (TemporaryDirectory directory = new TemporaryDirectory();
                Launcher launcher = new Launcher()) {
            Testnet nodes =
                    new Testnet(launcher, program, directory.path().resolve("testnet"), nodeCount, basePort, List.of());
            start(nodes);
            try {
                run(launcher, nodes);
            } catch (IOException | RuntimeException e) {
                report.addProblem("the run has ended early: " + e);
            } finally {
                ledgers.forEach(RemoteLedger::close);
            }
            for (int node = 0; node < nodeCount; node++) {
                Files.copy(nodes.log(node), out.resolve(name(node) + ".log"), StandardCopyOption.REPLACE_EXISTING);
                reportFirstError(nodes, node);
            }
        }
        report.write(out);
        report.lines().forEach(spec.commandLine().getOut()::println);
        return ExitStatus.of(report.passed());
    }

    /** A node that fails and reopens could otherwise pass, and would start with empty caches. */
    private void reportFirstError(Testnet nodes, int node) throws IOException {
        Files.readAllLines(nodes.log(node)).stream()
                .filter(line -> line.contains(" ERROR "))
                .findFirst()
                .ifPresent(line -> report.addProblem(name(node) + " has logged an error: " + line));
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private static String name(int node) {
        return "node" + (node + 1);
    }

    private void start(Testnet nodes) throws IOException, InterruptedException {
        nodes.start(Map.of(
                "JAVA_OPTS",
                "-XX:MaxRAM=" + memoryLimit + "m " + System.getenv().getOrDefault("JAVA_OPTS", ""),
                "TALLYSTICK_KEEP_BLOCKS",
                Integer.toString(keepBlocks),
                "TALLYSTICK_GATEWAY_WORK_MILLIS",
                "1000")); // all clients have one address
        for (int node = 0; node < nodeCount; node++) {
            probes.add(new NodeProbe(nodes.process(node).pid(), nodes.home(node)));
            ledgers.add(RemoteLedger.builder(GenesisCodec.chainId(nodes.genesis()))
                    .gateways(List.of(nodes.gateways().get(node)))
                    .connect());
        }
        report.put("finished", false);
        report.put("duration_s", duration.toSeconds());
        report.put("memory_limit_mib", memoryLimit);
        report.put("keep_blocks", keepBlocks);
        report.put("node_flags", String.join(" ", nodes.flags()));
    }

    private void run(Launcher launcher, Testnet nodes) throws IOException, InterruptedException {
        Writers writers = new Writers(nodes, ledgers);
        Readers readers = new Readers(ledgers, nodes.gateways(), writers);
        AtomicLong delivered = new AtomicLong();
        Subscription events =
                ledgers.get(0).subscribe(Transferred.class, ChainCursor.START, event -> delivered.incrementAndGet());
        for (int node = 0; node < nodeCount; node++) {
            backUp(nodes, node); // a node's first backup starts a thread, which would count as growth later
        }
        Duration period = Duration.ofSeconds(1).dividedBy(rate);
        try (Driver maintenance = repeat("maintenance", maintenanceInterval, number -> maintain(nodes));
                Driver reads = repeat("reads", period.multipliedBy(ROUNDS_PER_READ), readers::send);
                Driver writes = repeat("writes", period, number -> writers.round(writersPerRound))) {
            sampleUntilEnd(launcher, nodes, writers);
            report.put("write_rounds", writes.successes());
            report.put("other_requests", reads.successes());
            report.put("epochs_and_backups", maintenance.successes());
            if (writes.successes() < duration.dividedBy(period) / 2) { // an idle node would level off too
                report.addProblem("fewer than half of the planned writes were made; lower --rate on a slow machine");
            }
        }
        new Agreement(nodes, ledgers, writers).check().forEach(report::addProblem);
        if (events.ended().isDone() || delivered.get() != writers.transfers()) {
            report.addProblem(
                    "a subscription has delivered " + delivered + " of " + writers.transfers() + " transfers");
        }
        for (int node = 0; node < nodeCount; node++) {
            report.addPeak(name(node), probes.get(node).peakResidentMemory());
        }
        report.put("table_bytes_by_column_family", probes.get(0).tableBytesByFamily());
        report.put("finished", true);
    }

    private Driver repeat(String name, Duration period, LoadOperation.Blocking step) {
        return Driver.named(name)
                .schedule(Schedule.every(period))
                .onFailure(error -> report.addProblem(name + ": " + error))
                .start(LoadOperation.blocking(step));
    }

    /** Starts a new epoch, and backs up the next node. */
    private void maintain(Testnet nodes) throws IOException, InterruptedException {

        String proposal = nodes.run(0, "propose", "epoch", "--json");
        String id = Json.parse(proposal.lines()
                        .filter(line -> line.startsWith("{"))
                        .findFirst()
                        .orElse(""))
                .required("id")
                .asString();
        for (int node = 1; node < nodes.genesis().governance().orElseThrow().threshold(); node++) {
            nodes.run(node, "vote", id);
        }
        backUp(nodes, backups++ % nodeCount);
    }

    private void backUp(Testnet nodes, int node) throws IOException, InterruptedException {
        Path backup = nodes.home(node).resolveSibling("backup");
        nodes.run(node, "store", "backup", backup.toString());
        Files.delete(backup);
    }

    private void sampleUntilEnd(Launcher launcher, Testnet nodes, Writers writers)
            throws IOException, InterruptedException {
        long samples = Math.min(SAMPLES, duration.dividedBy(MIN_SAMPLE_INTERVAL));
        long start = System.nanoTime();
        for (int sample = 0; sample <= samples; sample++) {
            Duration elapsed = duration.multipliedBy(sample).dividedBy(samples);
            TimeUnit.NANOSECONDS.sleep(start + elapsed.toNanos() - System.nanoTime());
            launcher.requireAlive();
            sample(nodes, writers, sample, elapsed.toMillis() / 60_000.0);
            report.write(out);
        }
    }

    /** Forced collections could hide the growth of resident memory, so only the first half of the nodes get them, in turn. */
    private void sample(Testnet nodes, Writers writers, int number, double minute)
            throws IOException, InterruptedException {
        int collected = number % ((nodeCount + 1) / 2);
        StringBuilder memory = new StringBuilder();
        Duration cpu = ProcessUsage.cpu(ProcessHandle.current());
        long height = 0;
        for (int node = 0; node < nodeCount; node++) {
            height = ledgers.get(node).latestBlock().join().height();
            Map<Resource, Double> values = probes.get(node).sample();
            if (node == collected) {
                values.put(Resource.LIVE_HEAP, probes.get(node).liveHeap(out.resolve(name(node) + "-heap.txt")));
            }
            for (Map.Entry<Resource, Double> value : values.entrySet()) {
                report.add(value.getKey(), name(node), new Reading(minute, height, writers.writes(), value.getValue()));
            }
            report.addPeak(name(node), probes.get(node).peakResidentMemory());
            memory.append(' ').append(Math.round(values.get(Resource.RESIDENT_MEMORY)));
            cpu = cpu.plus(ProcessUsage.cpu(nodes.process(node)));
        }
        report.put("blocks", height);
        report.put("cpu_s", cpu.toSeconds());
        PrintWriter progress = spec.commandLine().getErr();
        progress.printf(
                Locale.ROOT,
                "%5.1f min: block %,d, %,d s of CPU time, resident MiB%s%n",
                minute,
                height,
                cpu.toSeconds(),
                memory);
    }
}
