package org.tallystick.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The tree of commands: its help, its exit statuses, and the commands that the documents show. */
class BenchTest {
    /** A command in a document ends at a backtick, a comment or the end of its line. */
    private static final Pattern DOCUMENTED_COMMAND =
            Pattern.compile("(?:sh benchmarks/bench\\.sh |tallystick-(?=lab \\w))([^`#\\n]+)");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void everyCommandAndOptionIsExplainedInSentences() {
        for (CommandSpec command : withDescendants(Bench.commandLine())) {
            String name = command.qualifiedName();
            assertThat(command.usageMessage().description()[0]).as(name).matches("[A-Z].{10,78}\\.");
            for (ArgSpec argument : command.args()) {
                assertThat(String.join(" ", argument.description()))
                        .as("%s: %s", name, argument)
                        .matches("[A-Z].*\\.");
            }
        }
    }

    @Test
    void outputThatCannotBeWrittenIsNoSuccess() {
        PrintWriter closed = new PrintWriter(out);
        closed.close();

        assertThat(Bench.execute(closed, new PrintWriter(err, true), "--help")).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(err.toString()).contains("could not be written");
    }

    @Test
    void helpWorksAtEveryDepthAndNeedsNoRequiredOption() {
        assertThat(bench("--help")).isZero();
        assertThat(out.toString()).contains("jmh", "load", "cluster", "lab", "mutants", "prices", "tenants", "soak");
        assertThat(bench("soak", "kills", "--help")).isZero();
        assertThat(out.toString()).contains("Usage: bench.sh soak kills", "--dir=DIR", "Default: 100.");
    }

    @Test
    void aGroupWithoutACommandListsItsCommands() {
        assertThat(bench("soak")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString()).contains("hostile", "erasure");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aMistakeIsNamedAndPointsToTheHelp() {
        assertThat(bench("soak", "ftp")).isEqualTo(ExitStatus.USAGE);
        assertThat(bench("mutants", "--only", "no such bug")).isEqualTo(ExitStatus.USAGE);
        assertThat(bench("jmh", "-f", "many")).isEqualTo(ExitStatus.USAGE);
        assertThat(bench("lab", "simulate", "--engine", "none")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString())
                .contains("ftp", "No bug matches", "no engine \"none\"", "bench.sh lab simulate --help");
    }

    @ParameterizedTest
    @CsvSource({
        "compare HEAD~1 HEAD hot-path, jmh --against",
        "curve --out curve, lab cluster --report",
        "growth --out growth, jmh StateCommitBenchmark",
        "flood, soak hostile --unfunded",
        "gateway kills, cluster --standalone",
        "poll poll.json.bel, tallystick poll verify",
        "soak flips --dir x, .ci/acceptance",
        "soak join --dir x, .ci/acceptance"
    })
    void aRemovedCommandNamesItsReplacement(String command, String replacement) {
        assertThat(bench(command.split(" "))).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString()).contains("has been removed", replacement);
    }

    @Test
    void aRealRunRejectsWhatItWouldIgnore() {
        String load = "--load=clients=8,pause=0ms,node=own";
        assertThat(bench("lab", "cluster", "--json=x", "--load=clients=8,pause=10ms"))
                .isEqualTo(ExitStatus.USAGE);
        assertThat(bench("lab", "cluster", "--json=x", load, "--view-timeout=50ms"))
                .isEqualTo(ExitStatus.USAGE);
        assertThat(bench("lab", "cluster", "--json=x", load, "--nodes=7")).isEqualTo(ExitStatus.USAGE);
        assertThat(bench("lab", "cluster", "--report", "--validators=7")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString())
                .contains(
                        "never pause",
                        "leave out --view-timeout",
                        "--nodes requires --report",
                        "--validators cannot be combined with --report");
    }

    @Test
    void aModeRejectsTheOptionsThatItSetsItself() {
        assertThat(bench("jmh", "--against", "HEAD", "-f", "2")).isEqualTo(ExitStatus.USAGE);
        assertThat(bench("soak", "hostile", "--unfunded", "--load", "0.5")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString()).contains("leave out -f", "leave out --load");
    }

    @Test
    void aMeasurementThatCannotRunIsNotAFailedCheck(@TempDir Path directory) throws Exception {
        Path notADirectory = Files.createFile(directory.resolve("file"));
        assertThat(bench("lab", "compare", "--validators", "4", "--out", notADirectory.toString()))
                .isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(err.toString()).contains(notADirectory.toString());
    }

    @Test
    void optionsOfJmhAreHandedOnInTheirOrder() {
        ParseResult parsed =
                Bench.commandLine().parseArgs("jmh", "--against", "HEAD", "crypto", "-wi", "2", "-p", "size=1");
        List<String> handedOn = parsed.subcommand().matchedPositionalValue(0, List.of());
        assertThat(handedOn).containsExactly("crypto", "-wi", "2", "-p", "size=1");
    }

    @Test
    void theCommandsInTheDocumentsAreValid() throws Exception {
        List<String> commands = new ArrayList<>();
        for (String document : List.of(
                "CONTRIBUTING.md",
                "ledger-core/docs/reference/performance.md",
                "ledger-core/docs/extend/benchmarks.md",
                "ledger-core/docs/extend/simulator.md",
                "ledger-core/docs/extend/comparing-engines.md",
                "ledger-core/docs/extend/writing-an-engine.md",
                "benchmarks/lab/src/assembly/README.txt")) {
            Matcher matcher =
                    DOCUMENTED_COMMAND.matcher(Files.readString(Checkout.root().resolve(document)));
            matcher.results().forEach(match -> commands.add(match.group(1).strip()));
        }
        assertThat(commands).isNotEmpty();
        CommandLine tree = Bench.commandLine();
        for (String command : commands) {
            assertThatCode(() -> tree.parseArgs(command.split(" +")))
                    .as(command)
                    .doesNotThrowAnyException();
        }
    }

    private static List<CommandSpec> withDescendants(CommandLine command) {
        Stream<CommandSpec> descendants =
                command.getSubcommands().values().stream().flatMap(child -> withDescendants(child).stream());
        return Stream.concat(Stream.of(command.getCommandSpec()), descendants).toList();
    }

    private int bench(String... arguments) {
        return Bench.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }
}
