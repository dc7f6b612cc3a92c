package org.tallystick.benchmarks.lab;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.tallystick.api.BuildInfo;
import org.tallystick.benchmarks.CommandRunner;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/**
 * The group of commands that measure and explore consensus engines in the simulator, and the program {@code tallystick-lab} of a
 * release. In a checkout, {@code bench.sh lab} adds the commands that need JMH or real nodes.
 */
@Command(
        name = "lab",
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs consensus engines in a seeded simulator.",
        subcommands = {
            SimulateCommand.class,
            ExploreCommand.class,
            ConformCommand.class,
            AttachmentsCommand.class,
            CompareCommand.class,
            ChartCommand.class,
            SimplexCommand.class
        },
        footer = "%nThe documentation's extend/simulator page lists the networks, faults and checks.")
public final class Lab {
    private Lab() {}

    /** Runs a command and exits with its {@link org.tallystick.benchmarks.ExitStatus}. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(execute(out, err, arguments));
    }

    static int execute(PrintWriter out, PrintWriter err, String... arguments) {
        CommandLine tree = new CommandLine(new Lab()).setCommandName(LabInstallation.PROGRAM);
        tree.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .scopeType(ScopeType.INHERIT)
                        .description("Show this help and exit.")
                        .build())
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Show the version, and the build or commit that reports name, and exit.")
                        .build())
                .versionProvider(() -> new String[] {
                    BuildInfo.current().describe(),
                    SourceVersion.read(List.of()).label()
                });
        return CommandRunner.execute(CommandRunner.configure(tree), out, err, arguments);
    }
}
