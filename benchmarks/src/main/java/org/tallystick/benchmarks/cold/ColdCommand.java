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

/** Sets the first minute of this checkout beside that of another commit. */
@Command(
        name = "cold",
        sortOptions = false,
        description = {
            "Compares the first minute of a cluster with that of another commit.",
            "Builds the commit, and runs new clusters of it and of this checkout in turns, with the same flags for Java and"
                    + " no compiler settings: 50 clients, one client, 800 clients, five calls a second, and none. A turn takes"
                    + " nine minutes. Each side starts from its own class archive, and with the native provider. The exit status"
                    + " is 1 if a goal is missed."
        })
public final class ColdCommand implements Callable<Integer> {
    private static final int MAX_TURNS = 25;

    @Spec
    private CommandSpec spec;

    @Option(names = "--against", paramLabel = "COMMIT", required = true, description = "The commit to compare with.")
    private String against;

    @Option(names = "--turns", paramLabel = "N", description = "Runs of each kind. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(
            names = "--tuned",
            description =
                    "Give this checkout, and only it, the compiler settings of the program. The flags then differ.")
    private boolean tuned;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the result to FILE as one JSON object.")
    private Path json;

    private ColdCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (turns < 1 || turns > MAX_TURNS) {
            throw new ParameterException(spec.commandLine(), "--turns must be from 1 to " + MAX_TURNS + ".");
        }
        String commit = Commits.resolve(against)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no commit " + against + "."));
        ColdComparison comparison;
        try (TemporaryDirectory clones = new TemporaryDirectory()) {
            Path tree = Commits.checkOut(commit, clones.path().resolve("before"));
            Contender later = tuned ? Contender.tuned(Checkout.root()) : Contender.plain(Checkout.root());
            comparison = ColdComparison.measure(Contender.plain(tree), later, turns);
        }
        comparison.lines().forEach(spec.commandLine().getOut()::println);
        if (json != null) {
            Map<String, Object> fields = new LinkedHashMap<>();
            Commits.resolve("HEAD").ifPresent(head -> fields.put("head", head));
            fields.put("against", commit);
            fields.put("same_flags", !tuned);
            fields.putAll(comparison.fields());
            Json.write(json, fields);
        }
        return ExitStatus.of(comparison.missed().isEmpty());
    }
}
