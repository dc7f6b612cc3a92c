package org.tallystick.benchmarks.lab;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.lab.SimplexCase.Leaders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Reproduces the latencies from the Simplex paper with the {@code bft} engine. */
@Command(
        name = "simplex",
        sortOptions = false,
        description = {
            "Compares the engine bft with the bounds of the Simplex paper.",
            "Measures block time and confirmation time in message delays, with honest and with crashed leaders."
                    + " Prints a table, and writes CSV and charts. Most of the time goes to 300 validators."
        },
        footer = "%nledger-core/docs/extend/comparing-engines.md defines the metrics.")
final class SimplexCommand implements Callable<Integer> {
    /** Larger clusters take minutes per run, so they run only the cases from the paper. */
    private static final int MAX_FOR_ALL_CASES = 100;

    /** A run with 300 validators uses about 1 GB of memory. */
    private static final int MAX_CONCURRENT_RUNS = 2;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--validators",
            paramLabel = "N",
            split = ",",
            defaultValue = "4,10,31,100,300",
            description = "Numbers of validators. Default: ${DEFAULT-VALUE}.")
    private List<Integer> validators;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            defaultValue = "100ms",
            description = "The time that every message takes. Default: ${DEFAULT-VALUE}.")
    private Duration delay;

    @Option(
            names = "--bound",
            paramLabel = "TIME",
            defaultValue = "200ms",
            description = "The known bound on the delay; a third of the view timeout. Default: ${DEFAULT-VALUE}.")
    private Duration bound;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "The seed of all runs. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory of the results.")
    private Path out;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        List<SimplexCase> cases = cases();
        Files.createDirectories(out);
        SimplexReport report = new SimplexReport(measure(cases));
        report.page().writeTo(out);
        PrintWriter results = spec.commandLine().getOut();
        results.println("Times are in message delays. The paper's upper bounds are in brackets.\n");
        results.println(report.table());
        results.println("Charts and all results are in " + out.resolve("index.html"));
        return ExitStatus.PASSED;
    }

    private List<SimplexRow> measure(List<SimplexCase> cases) throws InterruptedException, ExecutionException {
        ExecutorService workers = Executors.newFixedThreadPool(MAX_CONCURRENT_RUNS);
        try {
            Map<SimplexCase, Future<SimplexRow>> runs = new HashMap<>();
            cases.stream()
                    .sorted(Comparator.comparingInt(SimplexCommand::startOrder))
                    .forEach(setting -> runs.put(setting, workers.submit(() -> measure(setting))));
            List<SimplexRow> rows = new ArrayList<>();
            for (SimplexCase setting : cases) {
                rows.add(runs.get(setting).get());
            }
            return rows;
        } finally {
            workers.shutdownNow();
        }
    }

    /** Starts the longest runs first, so that short ones run in parallel with them. */
    private static int startOrder(SimplexCase setting) {
        return -setting.validators();
    }

    private SimplexRow measure(SimplexCase setting) {
        PrintWriter progress = spec.commandLine().getErr();
        progress.println(
                setting.validators() + " validators, " + setting.leaders().label());
        return SimplexRun.measure(setting, seed);
    }

    private List<SimplexCase> cases() {
        List<SimplexCase> cases = new ArrayList<>();
        for (Leaders leaders : Leaders.values()) {
            for (int size : validators) {
                if (leaders.isAsInPaper() || size <= MAX_FOR_ALL_CASES) {
                    cases.add(new SimplexCase(size, leaders, delay, bound));
                }
            }
        }
        return cases;
    }
}
