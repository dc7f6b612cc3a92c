package org.tallystick.benchmarks.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.ServiceLoader;
import org.tallystick.benchmarks.BenchCommandProvider;
import org.tallystick.benchmarks.CommandRunner;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.calibration.CalibrateCommand;
import org.tallystick.benchmarks.cluster.ClusterCommand;
import org.tallystick.benchmarks.jmh.JmhCommand;
import org.tallystick.benchmarks.lab.Lab;
import org.tallystick.benchmarks.lab.MutantsCommand;
import org.tallystick.benchmarks.load.LoadCommand;
import org.tallystick.benchmarks.prices.PricesCommand;
import org.tallystick.benchmarks.realnodes.LabClusterCommand;
import org.tallystick.benchmarks.realnodes.WanCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The root command of the benchmark CLI, {@code benchmarks/bench.sh}.
 *
 * <p>To add a benchmark, write a picocli command that returns an {@link ExitStatus} and register it here or in a command group.
 * Other modules add theirs with a {@link BenchCommandProvider}. {@code bench.sh} sets its JVM flags.
 */
@Command(
        name = "bench.sh",
        synopsisSubcommandLabel = "COMMAND",
        description = "Benchmarks Tallystick, and tests it under load, faults and attacks.",
        subcommands = {
            LoadCommand.class,
            ClusterCommand.class,
            JmhCommand.class,
            Lab.class,
            MutantsCommand.class,
            PricesCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all checks passed",
            "1:a check failed",
            "2:invalid arguments",
            "3:the measurement could not be run"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  sh benchmarks/bench.sh cluster --clients 200 --json result.json",
            "  sh benchmarks/bench.sh jmh crypto -f 1",
            "  sh benchmarks/bench.sh lab explore --runs 1000",
            "  sh benchmarks/bench.sh soak hostile --help",
            "",
            "The variable BENCH_JVM replaces the flags with which the script starts Java.",
            "Cluster nodes then run without JIT tuning.",
            "Results are in ledger-core/docs/reference/performance.md."
        })
public final class Bench {
    /** What to run instead of a command of an earlier release. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "compare", "bench.sh jmh --against COMMIT",
            "curve", "bench.sh lab cluster --report",
            "growth", "bench.sh jmh StateCommitBenchmark -p keys=N",
            "flood", "bench.sh soak hostile --unfunded",
            "gateway", "bench.sh cluster --standalone, or bench.sh soak hostile",
            "poll", "tallystick poll verify, and time it",
            "soak flips", ".ci/acceptance",
            "soak join", ".ci/acceptance");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli handles the option
    private boolean help;

    private Bench() {}

    /** Runs a command and exits with its {@link ExitStatus}. */
    public static void main(String[] arguments) {
        System.exit(execute(writer(System.out), writer(System.err), arguments));
    }

    /** Runs a command and returns its {@link ExitStatus}. Help goes to {@code out}, errors go to {@code err}. */
    public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
        String typed = String.join(" ", arguments) + " ";
        for (Map.Entry<String, String> removed : REPLACEMENTS.entrySet()) {
            if (typed.startsWith(removed.getKey() + " ")) {
                err.println("The command " + removed.getKey() + " has been removed. Run " + removed.getValue() + ".");
                return ExitStatus.USAGE;
            }
        }
        return CommandRunner.execute(commandLine(), out, err, arguments);
    }

    static CommandLine commandLine() {
        CommandLine tree = new CommandLine(new Bench());
        tree.getSubcommands()
                .get("lab")
                .addSubcommand(WanCommand.class)
                .addSubcommand(LabClusterCommand.class)
                .addSubcommand(CalibrateCommand.class);
        for (BenchCommandProvider provider : ServiceLoader.load(BenchCommandProvider.class)) {
            provider.commands().forEach(tree::addSubcommand);
        }
        CommandRunner.configure(tree);
        // Passes unknown options to JMH.
        tree.getSubcommands().get("jmh").setUnmatchedOptionsArePositionalParams(true);
        return tree;
    }

    private static PrintWriter writer(PrintStream stream) {
        // this constructor propagates the stream's error state
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
}
