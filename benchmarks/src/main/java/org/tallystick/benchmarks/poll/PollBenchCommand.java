package org.tallystick.benchmarks.poll;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.Median;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a poll record alternately with {@code tallystick poll verify} and {@code belenios-tool}, as separate processes. */
@Command(
        name = "poll",
        sortOptions = false,
        description = {
            "Compares the verifier of polls with belenios-tool.",
            "Both verify one record, alternately. Each is timed as a whole process, including JVM"
                    + " startup and JIT compilation. Passes if both accept the record and poll verify uses at"
                    + " most half the CPU time."
        })
public final class PollBenchCommand implements Callable<Integer> {
    private static final double MAX_RATIO = 0.5;
    private static final List<String> REFERENCE = List.of("belenios-tool", "election", "verify");

    /** The election is the first entry of a record after its header. */
    private static final int ELECTION_WITHIN_BYTES = 1 << 20;

    private static final Pattern UUID = Pattern.compile("\"uuid\":\"([1-9A-Za-z]+)\"");

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "RECORD",
            description = "A .bel file, such as the one that examples/municipality.sh --story poll writes.")
    private Path record;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "3",
            description = "Runs of each verifier; the medians are compared. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results to FILE.")
    private Path json;

    private final Launcher launcher;

    /** Runs a command to completion in the given directory. */
    interface Launcher {
        TimedRun run(Path directory, List<String> command) throws IOException, InterruptedException;
    }

    private PollBenchCommand() {
        this(TimedRun::of);
    }

    PollBenchCommand(Launcher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1) {
            throw new ParameterException(spec.commandLine(), "--runs must be at least 1, not " + runs);
        }
        String name = uuid() + ".bel"; // belenios-tool requires this name
        Path directory = Files.createTempDirectory("tallystick-poll-");
        try {
            return compare(Files.copy(record, directory.resolve(name)));
        } finally {
            AtomicFiles.deleteTree(directory);
        }
    }

    private String uuid() throws IOException {
        if (!Files.isRegularFile(record)) {
            throw new ParameterException(spec.commandLine(), "there is no file " + record);
        }
        try (InputStream in = Files.newInputStream(record)) {
            Matcher uuid = UUID.matcher(new String(in.readNBytes(ELECTION_WITHIN_BYTES), StandardCharsets.ISO_8859_1));
            if (!uuid.find()) {
                throw new ParameterException(spec.commandLine(), record + " is not the record of a poll");
            }
            return uuid.group(1);
        }
    }

    private int compare(Path copy) throws IOException, InterruptedException {
        Path directory = copy.getParent();
        TimedRun version = launcher.run(directory, List.of("belenios-tool", "--version"));
        if (version.status() != 0) {
            throw new IOException(
                    "belenios-tool must be on the PATH: " + version.output().strip());
        }
        String program =
                Checkout.root().resolve("ledger-core/server/cli/tallystick").toString();
        launcher.run(directory, List.of(program, "--help")); // rebuilds the CLI if necessary
        double[] ours = new double[runs];
        double[] theirs = new double[runs];
        for (int turn = 0; turn < runs; turn++) {
            TimedRun our = launcher.run(directory, List.of(program, "poll", "verify", copy.toString()));
            TimedRun their = launcher.run(directory, REFERENCE);
            if (our.status() != 0 || their.status() != 0) {
                printLine(
                        "A verifier rejected the record.%npoll verify:%n%s%nbelenios-tool:%n%s",
                        our.output(), their.output());
                return ExitStatus.FAILED;
            }
            ours[turn] = our.cpuSeconds();
            theirs[turn] = their.cpuSeconds();
            printLine("run %d: ours %.2f s, belenios-tool %.2f s", turn + 1, ours[turn], theirs[turn]);
        }
        return report(version.output().strip(), Median.of(ours), Median.of(theirs));
    }

    private int report(String version, double ours, double theirs) throws IOException {
        double ratio = ours / theirs;
        if (json != null) {
            Map<String, Object> results = new LinkedHashMap<>();
            results.put("record_bytes", Files.size(record));
            results.put("runs", runs);
            results.put("reference_version", version);
            results.put("ours_cpu_s", ours);
            results.put("reference_cpu_s", theirs);
            results.put("cpu_ratio", ratio);
            Json.write(json, results);
        }
        printLine(
                "poll verify uses %.2f of the CPU time of belenios-tool %s; the limit is %.2f.",
                ratio, version, MAX_RATIO);
        return ExitStatus.of(ratio <= MAX_RATIO);
    }
}
