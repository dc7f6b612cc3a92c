package org.tallystick.benchmarks.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.cluster.delay.Namespaces;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.benchmarks.lab.Chart;
import org.tallystick.node.cluster.LocalCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Charts the latency of appends against their throughput, on loopback and with the delays of a WAN. */
@Command(
        name = "curve",
        sortOptions = false,
        description = {
            "Charts the latency of appends against their throughput, on four nodes.",
            "Each node is a process, and the first one appends with more and more writes in flight. Writes curve.svg"
                    + " and curve.json in about five minutes. A network other than loopback needs Linux network"
                    + " namespaces."
        })
public final class CurveCommand implements Callable<Integer> {
    private static final int NODES = 4;
    private static final String LOOPBACK = "loopback";

    /** Few writes in flight warm up the code that runs for each block, and many the code for each entry. */
    private static final List<Integer> WARMUP_IN_FLIGHT = List.of(10, 1_000);

    @Spec
    private CommandSpec spec;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "The directory for the results.")
    private Path out;

    @Option(
            names = "--networks",
            paramLabel = "NAME",
            split = ",",
            description = "Either loopback, or networks of the simulator. Default: loopback,wan.")
    private List<String> networks = List.of(LOOPBACK, "wan");

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            split = ",",
            description = "The writes in flight at each point. Default: 1,10,100,300,1000,3000.")
    private List<Integer> steps = List.of(1, 10, 100, 300, 1_000, 3_000);

    @Option(names = "--duration", paramLabel = "TIME", description = "The measurement of a point. Default: 6s.")
    private Duration duration = Duration.ofSeconds(6);

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            description = "The longest wait for the JIT to settle. Default: 80s.")
    private Duration warmup = Duration.ofSeconds(80);

    private final Chart chart = new Chart("Appends of 256 bytes on four nodes", "appends per second", "latency, ms")
            .logarithmic(true, true)
            .inOrder();

    private final List<String> problems = new ArrayList<>();

    private CurveCommand() {}

    @Override
    public Integer call() throws IOException {
        if (duration.toMillis() < 1 || steps.stream().anyMatch(step -> step < 1)) {
            throw new ParameterException(spec.commandLine(), "--in-flight and --duration must be positive.");
        }
        Map<String, Object> results = new LinkedHashMap<>();
        for (String network : networks) {
            try (TemporaryDirectory directory = new TemporaryDirectory()) {
                results.put(network, measureOn(network, directory.path()));
            }
        }
        chart.note("writes in flight, by point:");
        chart.note(steps.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        Json.write(out.resolve("curve.json"), results);
        Files.writeString(out.resolve("curve.svg"), chart.svg());
        problems.forEach(spec.commandLine().getOut()::println);
        return ExitStatus.of(problems.isEmpty());
    }

    private Map<String, Object> measureOn(String network, Path directory) throws IOException {
        if (network.equals(LOOPBACK)) {
            return measureOn(network, directory, List.of());
        }
        try (Namespaces namespaces = Namespaces.open(network, NODES, directory)) {
            Map<String, Object> fields = measureOn(network, directory, namespaces.hosts());
            fields.put("router", namespaces.takeStatistics());
            return fields;
        }
    }

    /** Without hosts, the nodes run on loopback. */
    private Map<String, Object> measureOn(String network, Path directory, List<Host> hosts) throws IOException {
        Path home = directory.resolve("cluster");
        List<DriverProcess> nodes = new ArrayList<>();
        LocalCluster cluster = LocalCluster.in(home).validators(NODES).create();
        try (cluster) {
            for (int node = 0; node < NODES; node++) {
                List<String> system = new ArrayList<>(List.of("member", Integer.toString(node)));
                hosts.forEach(host -> system.add(host.address().getHostString()));
                String launcher =
                        hosts.isEmpty() ? DriverProcess.LOCAL : hosts.get(node).command();
                nodes.add(new DriverProcess(launcher, CommitBuild.ofCheckout(), List.of(), home, system));
            }
            for (DriverProcess node : nodes) {
                node.receive();
            }
            for (DriverProcess peer : nodes.subList(1, NODES)) {
                nodes.get(0).ask("watch " + peer.pid());
            }
            return sweep(network, nodes.get(0));
        } finally {
            nodes.forEach(DriverProcess::close);
        }
    }

    private Map<String, Object> sweep(String network, DriverProcess writer) throws IOException {
        PrintWriter console = spec.commandLine().getOut();
        List<JsonNode> warmups = new ArrayList<>();
        for (int inFlight : WARMUP_IN_FLIGHT) {
            JsonNode response = writer.ask("warm " + inFlight + " " + warmup.toMillis() / WARMUP_IN_FLIGHT.size());
            warmups.add(response);
            console.println(network + ": warmed up for " + LoadReport.describeWarmup(response));
        }
        Map<Integer, JsonNode> points = new LinkedHashMap<>();
        for (int inFlight : steps) {
            JsonNode point = writer.ask("measure " + inFlight + " " + duration.toMillis());
            points.put(inFlight, point);
            double rate = point.get("per_s").asDouble();
            double p50 = point.get("p50_ms").asDouble();
            double p99 = point.get("p99_ms").asDouble();
            chart.add(network + ", median", rate, p50);
            chart.add(network + ", p99", rate, p99);
            console.printf(
                    Locale.ROOT,
                    "%s: %,5d in flight, %,7.0f appends/s, p50 %,7.1f ms, p99 %,7.1f ms%n",
                    network,
                    inFlight,
                    rate,
                    p50,
                    p99);
        }
        JsonNode summary = writer.ask("finish");
        summary.get("problems").forEach(problem -> problems.add(network + ": " + problem.asString()));
        if (summary.get("reordered").asLong() > 0) {
            problems.add(network + ": " + summary.get("reordered") + " appends are out of order");
        }
        return new TreeMap<>(Map.of("warmups", warmups, "by_in_flight", points, "summary", summary));
    }
}
