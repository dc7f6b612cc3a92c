package org.tallystick.benchmarks.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tallystick.benchmarks.DurationParser;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A sweep over engines, sizes and faults. */
@Command(
        name = "compare",
        sortOptions = false,
        description = {
            "Compares engines over many simulated runs, and draws charts.",
            "Runs with existing results in --out are skipped. Shards can run on other machines, and"
                    + " --merge collects them."
        })
final class CompareCommand implements Callable<Integer> {
    @Option(
            names = "--engines",
            paramLabel = "ENGINE",
            split = ",",
            defaultValue = "bft",
            description = "Any of bft, poa and pow. Default: ${DEFAULT-VALUE}.")
    private List<String> engines;

    @Option(
            names = "--validators",
            paramLabel = "N",
            split = ",",
            defaultValue = "4,7,16,31,64,100",
            description = "Numbers of validators. Default: ${DEFAULT-VALUE}.")
    private List<Integer> validators;

    @Option(
            names = "--network",
            paramLabel = "NETWORK",
            defaultValue = "wan",
            description = "The network of all runs. Default: ${DEFAULT-VALUE}.")
    private String network;

    @Option(
            names = "--faults",
            paramLabel = "FAULTS",
            defaultValue = "none/crash=1/loss=0.05",
            description = "Lists of faults, separated by slashes; none stands for a run without faults."
                    + " Default: ${DEFAULT-VALUE}.")
    private String faults;

    @Option(
            names = "--load",
            paramLabel = "LOAD",
            defaultValue = "clients=16,pause=50ms",
            description = "The load of all runs. Default: ${DEFAULT-VALUE}.")
    private String load;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "1",
            description = "Runs of each kind. Default: ${DEFAULT-VALUE}.")
    private int seeds;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "The first seed. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "20s",
            description = "Duration of the client load. Default: ${DEFAULT-VALUE}.")
    private String duration;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory of the results.")
    private Path out;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            defaultValue = "1/1",
            description = "Run only this shard, such as 2/5.")
    private String shard;

    @Option(
            names = "--merge",
            paramLabel = "DIR",
            split = ",",
            description = "Directories of other shards, whose results are copied first.")
    private List<Path> merge = new ArrayList<>();

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "0",
            description = "Concurrent runs. Default: one per CPU.")
    private int threads;

    private final AtomicInteger done = new AtomicInteger();

    @Override
    public Integer call() throws Exception {
        Sweep sweep = new Sweep(
                engines,
                validators,
                Arrays.stream(faults.split("/"))
                        .map(each -> each.equals("none") ? "" : each)
                        .toList(),
                seeds,
                seed,
                network,
                LoadSpec.parse(load),
                DurationParser.parse(duration));
        validate(sweep);
        List<Manifest> mine = sweep.shard(shard);
        Files.createDirectories(out.resolve("runs"));
        for (Path other : merge) {
            mergeFrom(other);
        }
        simulate(mine);
        List<Map<String, Object>> results = new ArrayList<>();
        for (Manifest manifest : sweep.runs()) {
            if (Files.exists(file(manifest))) {
                results.add(Json.read(file(manifest)));
            }
        }
        new CompareReport(sweep, results).page().writeTo(out);
        System.out.println(results.size() + " of " + sweep.runs().size() + " runs are in " + out.resolve("index.html"));
        boolean good = results.stream()
                .allMatch(result -> result.get("safety").equals("held")
                        && result.get("liveness").equals("held"));
        return ExitStatus.of(good);
    }

    /** Validates all runs up front, because the sweep may take hours. */
    private void validate(Sweep sweep) {
        if (sweep.runs().isEmpty() || threads < 0) {
            throw new IllegalArgumentException("no runs: --seeds is at least 1, and --threads not below 0");
        }
        sweep.runs().forEach(run -> run.scenario(Engines.named(run.engine())));
        for (Path other : merge) {
            if (!Files.isDirectory(other.resolve("runs"))) {
                throw new IllegalArgumentException(other + " holds no results: it has no directory \"runs\"");
            }
        }
    }

    private Path file(Manifest manifest) {
        return out.resolve("runs").resolve(manifest.hash() + ".json");
    }

    private void mergeFrom(Path other) throws IOException {
        try (Stream<Path> files = Files.list(other.resolve("runs"))) {
            for (Path each :
                    files.filter(file -> file.toString().endsWith(".json")).toList()) {
                Files.copy(each, out.resolve("runs").resolve(each.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private void simulate(List<Manifest> runs) throws Exception {
        int parallelism = threads > 0 ? threads : Runtime.getRuntime().availableProcessors();
        ExecutorService workers = Executors.newFixedThreadPool(parallelism);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (Manifest manifest : runs) {
                all.add(workers.submit(() -> {
                    simulate(manifest, runs.size());
                    return null;
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        } finally {
            workers.shutdownNow();
        }
    }

    private void simulate(Manifest manifest, int of) throws IOException {
        boolean there = Files.exists(file(manifest));
        if (!there) {
            Json.write(file(manifest), LabMeasurement.of(manifest).metrics());
        }
        System.out.println(done.incrementAndGet() + " of " + of + (there ? " (cached): " : ": ") + manifest.text());
    }
}
