package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.fixture.Commits;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;

/** A Tallystick version and its JVM flags, to be benchmarked. */
@FunctionalInterface
interface BenchmarkVariant {
    /** Overrides the flags of any commit's {@code bench.sh}, which disables JIT tuning. */
    String PLAIN_FLAGS = "-Xmx512m -XX:+UseSerialGC -Xshare:auto -Xlog:disable -Xlog:all=error:stderr";

    /**
     * Starts a new cluster and measures it.
     *
     * @param options space-separated options for the {@code cluster} command
     * @throws IOException on an I/O error, or if the cluster's self-check fails
     */
    ClusterResult run(String options) throws IOException, InterruptedException;

    /**
     * A checkout with default JIT settings. Unlike an untuned host application, its nodes still use the native provider, a CDS
     * archive, and an explicit collector and heap size.
     */
    static BenchmarkVariant plain(Path tree) {
        return options -> run(tree, PLAIN_FLAGS, options);
    }

    /** A checkout with the standalone node's JIT settings. */
    static BenchmarkVariant tuned(Path tree) {
        return options -> run(tree, "", options);
    }

    private static ClusterResult run(Path tree, String flags, String options) throws IOException, InterruptedException {
        try (TemporaryDirectory directory = new TemporaryDirectory()) {
            Path result = directory.path().resolve("result.json");
            List<String> command = new ArrayList<>(List.of("sh", "benchmarks/bench.sh", "cluster"));
            command.addAll(List.of(options.split(" ", -1)));
            command.addAll(List.of("--json", result.toString()));
            ProcessBuilder script = new ProcessBuilder(command).directory(tree.toFile());
            script.environment().put("BENCH_JVM", flags);
            try (NodeFlagsObserver observer = new NodeFlagsObserver()) {
                Commits.run(script);
                return new ClusterResult(Json.read(result), observer.flags());
            }
        }
    }
}
