package org.tallystick.benchmarks.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.Commits;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Clones two commits and runs their microbenchmarks alternately, so that changes in machine speed affect both. */
@Command(
        name = "compare",
        description = {
            "Compares the microbenchmarks of two commits.",
            "Builds both and runs them alternately, three times each with one fork. Prints the change"
                    + " in baseline ratios and allocated bytes. JMH's files are kept in"
                    + " benchmarks/target/compare."
        },
        footerHeading = "%nExample:%n",
        footer = "  bench.sh compare HEAD~1 HEAD hashing")
public final class CompareCommitsCommand implements Callable<Integer> {
    private static final int ROUNDS = 3;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "BEFORE", description = "The commit to compare with.")
    private String before;

    @Parameters(index = "1", paramLabel = "AFTER", description = "The commit to evaluate.")
    private String after;

    @Parameters(index = "2..*", paramLabel = "ARGUMENT", description = "The arguments of the command jmh.")
    private List<String> jmhArguments = new ArrayList<>();

    private CompareCommitsCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        String beforeCommit = resolve(before);
        String afterCommit = resolve(after);
        Path results = Files.createDirectories(Checkout.target("compare"));
        try (TemporaryDirectory clones = new TemporaryDirectory()) {
            Path beforeTree = Commits.checkOut(beforeCommit, clones.path().resolve("before"));
            Path afterTree = Commits.checkOut(afterCommit, clones.path().resolve("after"));
            List<List<JmhScore>> beforeRuns = new ArrayList<>();
            List<List<JmhScore>> afterRuns = new ArrayList<>();
            for (int turn = 1; turn <= ROUNDS; turn++) {
                beforeRuns.add(measure(beforeTree, results.resolve("before-" + turn + ".json")));
                afterRuns.add(measure(afterTree, results.resolve("after-" + turn + ".json")));
            }
            CommitComparison.report(beforeRuns, afterRuns, System.out);
        }
        return ExitStatus.PASSED;
    }

    private String resolve(String name) throws IOException, InterruptedException {
        return Commits.resolve(name)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no commit " + name + "."));
    }

    private List<JmhScore> measure(Path tree, Path result) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(jmhCommandOf(tree));
        command.addAll(jmhArguments);
        command.addAll(List.of("-f", "1", "-rf", "json", "-rff", result.toString()));
        Commits.run(tree, command);
        return JmhScore.read(result);
    }

    /** Commits that predate {@code bench.sh} have a separate JMH script. */
    private static List<String> jmhCommandOf(Path tree) {
        return Files.exists(tree.resolve("benchmarks/bench.sh"))
                ? List.of("sh", "benchmarks/bench.sh", "jmh")
                : List.of("sh", "benchmarks/jmh.sh");
    }
}
