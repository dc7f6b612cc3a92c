package org.tallystick.benchmarks;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.tallystick.benchmarks.cluster.ClusterCommand;
import org.tallystick.benchmarks.cold.ColdCommand;
import org.tallystick.benchmarks.cold.WarmCommand;
import org.tallystick.benchmarks.flood.FloodCommand;
import org.tallystick.benchmarks.gateway.GatewayBenchCommand;
import org.tallystick.benchmarks.jmh.CompareCommitsCommand;
import org.tallystick.benchmarks.jmh.JmhCommand;
import org.tallystick.benchmarks.lab.Lab;
import org.tallystick.benchmarks.lab.MutantsCommand;
import org.tallystick.benchmarks.poll.PollBenchCommand;
import org.tallystick.benchmarks.soak.Soak;
import org.tallystick.benchmarks.start.StartCommand;
import org.tallystick.benchmarks.state.StateCommitCommand;
import org.tallystick.benchmarks.tenants.TenantsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The program behind {@code benchmarks/bench.sh}: the root of the tree of all measurements.
 *
 * <p>A new measurement is a picocli command that returns an {@link ExitStatus}. It is listed here or in one of the groups,
 * and {@code bench.sh} gives it the flags of its JVM.
 */
@Command(
        name = "bench.sh",
        synopsisSubcommandLabel = "COMMAND",
        description = "Measures Tallystick, and checks that it holds under load, faults and attacks.",
        subcommands = {
            ClusterCommand.class,
            ColdCommand.class,
            WarmCommand.class,
            JmhCommand.class,
            CompareCommitsCommand.class,
            Lab.class,
            MutantsCommand.class,
            Soak.class,
            StateCommitCommand.class,
            StartCommand.class,
            TenantsCommand.class,
            GatewayBenchCommand.class,
            FloodCommand.class,
            PollBenchCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all checks passed",
            "1:a check failed",
            "2:the command line is wrong",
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
            "The nodes of a cluster then get no compiler settings.",
            "Measured figures are in ledger-core/docs/reference/performance.md."
        })
public final class Bench {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli acts on the option
    private boolean help;

    private Bench() {}

    /** Runs a command and exits with its {@link ExitStatus}. */
    public static void main(String[] arguments) {
        System.exit(execute(writer(System.out), writer(System.err), arguments));
    }

    /** Runs a command and returns its {@link ExitStatus}. Help goes to {@code out}, errors go to {@code err}. */
    public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
        int status = commandLine().setOut(out).setErr(err).execute(arguments);
        if (status == ExitStatus.PASSED && out.checkError()) {
            err.println("The output could not be written.");
            return ExitStatus.CANNOT_RUN;
        }
        return status;
    }

    static CommandLine commandLine() {
        CommandLine tree = new CommandLine(new Bench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, Bench::duration)
                .setParameterExceptionHandler((mistake, arguments) -> reportMistake(mistake))
                .setExecutionExceptionHandler(Bench::reportFailure);
        // These two hand the options that they do not know to JMH.
        tree.getSubcommands().get("jmh").setUnmatchedOptionsArePositionalParams(true);
        tree.getSubcommands().get("compare").setUnmatchedOptionsArePositionalParams(true);
        return tree;
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8); // in this form it learns of the stream's errors
    }

    private static Duration duration(String text) {
        try {
            return Duration.ofNanos(Spans.parse(text));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    private static int reportMistake(ParameterException mistake) {
        CommandLine command = mistake.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(mistake.getMessage());
        UnmatchedArgumentException.printSuggestions(mistake, err);
        if (command.getSubcommands().isEmpty()) {
            err.println("For all options: " + command.getCommandSpec().qualifiedName() + " --help");
        } else {
            command.usage(err);
        }
        return ExitStatus.USAGE;
    }

    private static int reportFailure(Exception failure, CommandLine command, ParseResult parsed) {
        // The lab reads faults, networks and scenarios with the simulator's parsers, which reject with this exception.
        boolean inLab = command.getParent().getCommand() instanceof Lab;
        if (inLab && failure instanceof IllegalArgumentException) {
            return reportMistake(new ParameterException(command, failure.getMessage(), failure));
        }
        failure.printStackTrace(command.getErr());
        command.getErr().flush();
        return ExitStatus.CANNOT_RUN;
    }
}
