package org.tallystick.benchmarks.load;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.fixture.Commits;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Measures the write path of this checkout, alone or in alternation with another commit. */
@Command(
        name = "load",
        sortOptions = false,
        description = {
            "Measures writes through the public API, and compares them with another commit.",
            "Each scenario starts a new ledger, writes until the JIT has settled, measures in rounds, and reads every"
                    + " write back. With --against, the two commits take turns, and all scenarios take about 15"
                    + " minutes. The exit code is 1 if a write is wrong or a target is missed."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  bench.sh load --against ff8fb3d0e --json load.json",
            "  bench.sh load --scenarios log --jvm-flag=-XX:StartFlightRecording=filename=log.jfr"
        })
public final class LoadCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--against", paramLabel = "COMMIT", description = "The commit to compare with. It is built once.")
    private String against;

    @Option(
            names = "--scenarios",
            paramLabel = "NAME",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES}. Default: all but volume.")
    private Set<LoadScenario> scenarios = EnumSet.complementOf(EnumSet.of(LoadScenario.VOLUME));

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measurements of each commit. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "The length of a measurement. Default: 5s; 10s for log-cluster.")
    private Optional<Duration> duration = Optional.empty();

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            description = "The longest wait for the JIT to settle. Default: 10s to 70s, by scenario.")
    private Optional<Duration> warmup = Optional.empty();

    @Option(
            names = "--entries",
            paramLabel = "N",
            description = "The appends of disk, and a tenth of those of volume. Default: ${DEFAULT-VALUE}.")
    private long entries = 1_000_000;

    @Option(
            names = "--jvm-flag",
            paramLabel = "FLAG",
            description = "A flag for the JVMs that generate the load and run the embedded nodes. May be repeated.")
    private List<String> jvmFlags = List.of();

    @Option(names = "--json", paramLabel = "FILE", description = "Write the result to FILE as one JSON object.")
    private Path json;

    private LoadCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || entries < 1 || duration.filter(Duration::isZero).isPresent()) {
            throw new ParameterException(spec.commandLine(), "--rounds, --duration and --entries must be positive.");
        }
        CommitBuild checkout = CommitBuild.ofCheckout();
        List<CommitBuild> compared = against == null ? List.of(checkout) : List.of(buildOther(), checkout);
        List<LoadRun> runs = new ArrayList<>();
        for (LoadScenario scenario : scenarios) {
            runs.addAll(run(scenario, scenario.isCompared() ? compared : List.of(checkout)));
            if (json != null) {
                Json.write(json, new LoadReport(runs).fields()); // survives the failure of a later scenario
            }
        }
        LoadReport report = new LoadReport(runs);
        report.lines().forEach(spec.commandLine().getOut()::println);
        return ExitStatus.of(report.hasPassed());
    }

    private CommitBuild buildOther() throws IOException, InterruptedException {
        return CommitBuild.of(Commits.resolve(against)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no commit " + against + ".")));
    }

    /** The drivers of all commits stay open, so that each warms up once. Only one has load at a time. */
    private List<LoadRun> run(LoadScenario scenario, List<CommitBuild> builds) throws IOException {
        List<String> flags =
                Stream.concat(scenario.jvmFlags().stream(), jvmFlags.stream()).toList();
        List<Side> sides = new ArrayList<>();
        try (TemporaryDirectory directory = new TemporaryDirectory()) {
            try {
                for (CommitBuild build : builds) {
                    Path home = directory.path().resolve(build.name());
                    DriverProcess driver =
                            new DriverProcess(DriverProcess.LOCAL, build, flags, home, scenario.system(build));
                    sides.add(new Side(scenario, build.name(), driver));
                }
                return alternate(scenario, sides);
            } finally {
                sides.forEach(side -> side.driver.close());
            }
        }
    }

    private List<LoadRun> alternate(LoadScenario scenario, List<Side> sides) throws IOException {
        for (Side side : sides) {
            side.driver.receive();
        }
        if (scenario.fills() > 0) {
            for (int i = 0; i < scenario.fills(); i++) {
                sides.get(0).measure("fill", entries);
            }
        } else {
            for (Side side : sides) {
                side.warmUp(warmup.orElse(scenario.maxWarmup()));
            }
            for (int round = 0; round < rounds; round++) {
                for (Side side : sides) {
                    side.measure("measure", duration.orElse(scenario.duration()).toMillis());
                }
            }
        }
        for (Side side : sides) {
            side.driver.send("finish");
        }
        List<LoadRun> runs = new ArrayList<>();
        for (Side side : sides) {
            runs.add(new LoadRun(scenario, side.commit, side.warmupResponse, side.responses, side.driver.receive()));
        }
        return runs;
    }

    /** One commit's driver in a scenario, and its responses so far. */
    private final class Side {
        private final LoadScenario scenario;
        private final String commit;
        private final DriverProcess driver;
        private final List<JsonNode> responses = new ArrayList<>();
        private Optional<JsonNode> warmupResponse = Optional.empty();

        Side(LoadScenario scenario, String commit, DriverProcess driver) {
            this.scenario = scenario;
            this.commit = commit;
            this.driver = driver;
        }

        void warmUp(Duration limit) throws IOException {
            JsonNode response = driver.ask("warm " + scenario.inFlight() + " " + limit.toMillis());
            warmupResponse = Optional.of(response);
            showProgress("warmed up for " + LoadReport.describeWarmup(response));
        }

        void measure(String request, long amount) throws IOException {
            JsonNode response = driver.ask(request + " " + scenario.inFlight() + " " + amount);
            responses.add(response);
            showProgress(String.format(
                    Locale.ROOT,
                    "round %d, %,.0f writes/s",
                    responses.size(),
                    response.get("per_s").asDouble()));
        }

        private void showProgress(String text) {
            spec.commandLine().getErr().println(scenario + " on " + commit + ": " + text);
        }
    }
}
