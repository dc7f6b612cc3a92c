package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.fixture.Commits;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares the cold-start performance of this checkout with another commit. */
@Command(
        name = "cold",
        sortOptions = false,
        description = {
            "Compares the first minute of a cluster with that of another commit.",
            "Builds the commit, then alternates between new clusters of it and of this checkout, without JIT"
                    + " tuning: 50 clients, one client and 800 clients. Each round takes nine minutes. Each side uses"
                    + " its own load generator, CDS archive and heap settings, and the native provider; the result"
                    + " lists the JVM flags that differ. The exit code is 1 if a target is missed."
        })
public final class ColdCommand implements Callable<Integer> {
    private static final int MAX_ROUNDS = 25;

    @Spec
    private CommandSpec spec;

    @Option(names = "--against", paramLabel = "COMMIT", required = true, description = "The commit to compare with.")
    private String against;

    @Option(names = "--turns", paramLabel = "N", description = "Runs of each kind. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--tuned", description = "Apply the standalone node's JIT settings to this checkout only.")
    private boolean tuned;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the result to FILE as one JSON object.")
    private Path json;

    private ColdCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            throw new ParameterException(spec.commandLine(), "--turns must be from 1 to " + MAX_ROUNDS + ".");
        }
        String commit = Commits.resolve(against)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no commit " + against + "."));
        ColdComparison comparison;
        try (TemporaryDirectory clones = new TemporaryDirectory()) {
            Path tree = Commits.checkOut(commit, clones.path().resolve("before"));
            BenchmarkVariant later =
                    tuned ? BenchmarkVariant.tuned(Checkout.root()) : BenchmarkVariant.plain(Checkout.root());
            comparison = ColdComparison.measure(BenchmarkVariant.plain(tree), later, rounds);
        }
        comparison.lines().forEach(spec.commandLine().getOut()::println);
        if (json != null) {
            Map<String, Object> fields = new LinkedHashMap<>();
            Commits.resolve("HEAD").ifPresent(head -> fields.put("head", head));
            fields.put("against", commit);
            fields.putAll(comparison.fields());
            Json.write(json, fields);
        }
        return ExitStatus.of(comparison.missed().isEmpty());
    }
}
