package org.tallystick.benchmarks.testnet;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.LedgerClient;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.cluster.counters.Counter;
import org.tallystick.benchmarks.cluster.counters.CounterReading;
import org.tallystick.benchmarks.cluster.counters.NodeCounters;
import org.tallystick.benchmarks.cluster.counters.ThreadCounters;
import org.tallystick.benchmarks.fixture.Admissions;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.node.NodeSettings;

/** A network that {@code tallystick testnet} has written, and its {@code tallystick run} processes. Observed from outside only. */
public final class StandaloneNodes implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final int REQUEST_TIMEOUT_MILLIS = 30_000;
    private static final int POLL_MILLIS = 50;

    private static final Map<String, Counter> METRICS = Map.of(
            "tallystick_block_height", Counter.BLOCKS,
            "tallystick_transactions_total", Counter.TRANSACTIONS,
            "tallystick_signatures_made_total", Counter.SIGNATURES_MADE,
            "tallystick_signatures_verified_total", Counter.SIGNATURES_VERIFIED);

    private final Path cli;
    private final Path directory;
    private final int size;
    private final int basePort;
    private final List<Process> processes = new ArrayList<>();

    /** The CLI of this checkout, which builds itself if necessary. */
    public static Path cliOfCheckout() {
        return Checkout.root().resolve("ledger-core/server/cli/tallystick");
    }

    /** Writes the network into a directory that does not exist, and starts nothing. */
    public StandaloneNodes(Path cli, Path directory, int size, int basePort, List<String> engineOptions)
            throws IOException, InterruptedException {
        this.cli = cli;
        this.directory = directory;
        this.size = size;
        this.basePort = basePort;
        List<String> command = new ArrayList<>(List.of(
                cli.toString(), "testnet", directory.toString(), "--validators=" + size, "--base-port=" + basePort));
        command.addAll(engineOptions);
        Process writer = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (writer.waitFor() != 0) {
            throw new IOException(cli + " testnet exited with status " + writer.exitValue() + "; see above");
        }
    }

    /** The genesis that all nodes share. */
    public Genesis genesis() {
        return GenesisFile.load(directory.resolve("genesis.json"));
    }

    /**
     * Admits accounts with the first node's key, if the ledger has members.
     *
     * @param ledgers the clients that will write; on return, their nodes have the admissions
     */
    public void admit(List<? extends LedgerClient> ledgers, List<AccountId> accounts) {
        List<CallBatch> batches = Admissions.of(genesis(), accounts);
        if (batches.isEmpty()) {
            return;
        }
        try (NodeSettings first = NodeSettings.load(home(0), Map.of())) {
            AccountClient gatekeeper = first.client(ledgers.get(0));
            batches.stream().map(gatekeeper::call).toList().forEach(CompletableFuture::join);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ledgers.forEach(ledger -> ledger.readBarrier().join());
    }

    /** The address of each node's gateway. */
    public List<URI> gateways() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(number -> URI.create("http://127.0.0.1:" + (basePort + number)))
                .toList();
    }

    /**
     * Starts all nodes, and waits until each reports that it is ready.
     *
     * @param environment additional variables, such as settings and {@code JAVA_OPTS}
     */
    public void start(Map<String, String> environment) throws IOException, InterruptedException {
        for (int node = 0; node < size; node++) {
            ProcessBuilder command = ChildProcesses.command(command(node, "run").command())
                    .redirectErrorStream(true)
                    .redirectOutput(log(node).toFile());
            command.environment().putAll(environment);
            processes.add(command.start());
        }
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        for (int node = 0; node < size; node++) {
            while (!isReady(node)) {
                requireAlive();
                if (System.nanoTime() > deadline) {
                    throw new IOException(home(node).getFileName() + " is not ready:\n" + Files.readString(log(node)));
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    /** Throws if a node has exited, with its log as the message. */
    public void requireAlive() throws IOException {
        for (int node = 0; node < size; node++) {
            if (!processes.get(node).isAlive()) {
                throw new IOException(home(node).getFileName() + " has exited; the end of its log has the cause."
                        + " If a port is in use, give another --base-port.\n" + Files.readString(log(node)));
            }
        }
    }

    /** The number of nodes. Other methods number them from 0. */
    public int size() {
        return size;
    }

    /** A started node's JVM. */
    public ProcessHandle process(int node) {
        return processes.get(node).toHandle();
    }

    /** Returns a command of the CLI for a node's directory. */
    public ProcessBuilder command(int node, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(cli.toString(), "-d", home(node).toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** A node's directory. */
    public Path home(int node) {
        return directory.resolve("node" + (node + 1));
    }

    /** The file with a node's output. */
    public Path log(int node) {
        return home(node).resolve("node.log");
    }

    private boolean isReady(int node) {
        try {
            get(node, "/health/ready");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the body of a gateway's response; throws unless its status is a success. */
    public String get(int node, String path) throws IOException {
        URLConnection connection = gateways().get(node).resolve(path).toURL().openConnection();
        connection.setReadTimeout(REQUEST_TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Reads what the kernel and each node's metrics count. */
    public List<NodeCounters> counters() throws IOException {
        List<NodeCounters> counters = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            List<CounterReading> readings = new ArrayList<>();
            for (String line : get(node, "/metrics").lines().toList()) {
                Counter counter = METRICS.get(line.split("[ {]", 2)[0]);
                if (counter != null) {
                    double value = Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
                    readings.add(CounterReading.of(counter, (long) value));
                }
            }
            readings.addAll(ThreadCounters.of(processes.get(node).toHandle()));
            counters.add(new NodeCounters(readings));
        }
        return counters;
    }

    /** Each node's resident memory. */
    public List<Long> residentMegabytes() {
        return processes.stream()
                .map(process -> ProcessUsage.kibibytes(process.pid(), "VmRSS") >> 10)
                .toList();
    }

    /** The JVM flags that the launcher has chosen. */
    public List<String> flags() {
        return ProcessUsage.jvmFlags(processes.get(0).info().commandLine().orElse(""));
    }

    /** Stops the nodes, and waits for them to exit. */
    @Override
    public void close() {
        ChildProcesses.stop(processes);
    }
}
