package org.tallystick.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.benchmarks.cli.Bench;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Tests the command up to the point of starting nodes; {@link ClusterCommandIT} runs real clusters. */
class ClusterCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void anUnknownFlagOrABadValueIsAUsageErrorThatSaysWhatIsRight() {
        assertThat(execute("--clients", "5", "--rate", "5")).isEqualTo(2);
        assertThat(err.toString()).contains("give either --clients or --rate");
        assertThat(execute("--jvm-flag", "node5:-Xlog:gc")).isEqualTo(2);
        assertThat(err.toString()).contains("node1:-Xlog:gc");
        assertThat(execute("--rate", "5", "--loads", "1,2")).isEqualTo(2);
        assertThat(err.toString()).contains("--loads requires --clients");
        assertThat(execute("--duration", "soon")).isEqualTo(2);
        assertThat(err.toString()).contains("write 250ms, 60s, 2m or 1.5h");
        assertThat(execute("--nodes", "3", "--chaos")).isEqualTo(2);
        assertThat(err.toString()).contains("at least 4 nodes");
    }

    @Test
    void theEngineIsLookedUpAndDecidesHowManyNodesChaosNeeds() {
        assertThat(execute("--engine", "paxos")).isEqualTo(2);
        assertThat(execute("--engine-jar", "absent.jar")).isEqualTo(2);
        assertThat(execute("--engine", "poa", "--nodes", "2", "--chaos")).isEqualTo(2);

        assertThat(err.toString())
                .contains("known are [bft, poa, pow", "absent.jar is not a file", "at least 3 nodes for poa");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--workload tpcc | SMALLBANK",
                "--reads 95 | --reads must be from 0 to 1",
                "--skew NaN | --skew must be from 0 to 2",
                "--records 5 | --records requires smallbank or kv",
                "--workload kv --records 1 | --records must be from 2",
                "--workload kv --payload 5 | --payload requires --workload transfer",
                "--reads 1 --chaos | --chaos needs some writes",
                "--standalone --workload kv | --workload cannot be combined with --standalone",
                "--standalone --clients 1001 | --standalone takes at most 1000 clients",
                "--standalone --cli absent | --cli must be an executable file",
                "--base-port 20000 | --base-port requires --standalone"
            })
    void aWorkloadThatCannotBeRunIsAUsageError(String words, String message) {
        assertThat(execute(words.split(" ", -1))).isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void aDirectoryWithSomethingElseInItIsLeftAlone() throws Exception {
        Path other = Files.createDirectory(directory.resolve("other"));
        Files.writeString(other.resolve("letter.txt"), "dear", StandardCharsets.UTF_8);
        assertThat(execute("--data", other.toString())).isEqualTo(3);
        assertThat(err.toString()).contains("give an empty directory");
        assertThat(other).isDirectoryContaining(file -> file.endsWith("letter.txt"));
    }

    @Test
    void aPlacementThatCannotBeIsAUsageError() throws Exception {
        String hosts = "--hosts=" + Files.writeString(directory.resolve("hosts"), "a ssh a\nb ssh b\n");
        assertThat(execute(hosts)).isEqualTo(2);
        assertThat(execute(hosts, "--delay=wan")).isEqualTo(2);
        assertThat(execute("--delay=moon")).isEqualTo(2);
        assertThat(execute("--delay=wan", "--keep")).isEqualTo(2);
        assertThat(execute("--load-on=ssh a", "--keep")).isEqualTo(2);
        assertThat(err.toString())
                .contains(
                        "4 nodes need as many hosts",
                        "either --hosts or --delay",
                        "there is no network \"moon\"",
                        "--delay cannot be combined with --data or --keep",
                        "--load-on cannot be combined");
    }

    @Test
    void theLoadOnAnotherMachineGetsTheOptionsThatNameNothingOfThisOne() {
        ParseResult parsed = new CommandLine(ClusterCommand.class)
                .registerConverter(Duration.class, text -> Duration.ZERO)
                .parseArgs(
                        "--loads", "1,2", "--json", "a", "--chaos", "--load-on", "ssh b", "--loads=3", "--warmup=1s");
        assertThat(RemoteLoadRunner.forwardedArguments(parsed))
                .containsExactly("--loads=1,2", "--loads=3", "--chaos", "--warmup=1s");
    }

    @Test
    void helpNamesEveryFlag() {
        assertThat(execute("--help")).isZero();
        assertThat(out.toString())
                .contains(
                        "--nodes",
                        "--clients",
                        "--rate",
                        "--loads",
                        "--workload",
                        "--skew",
                        "--reads",
                        "--warmup",
                        "--duration",
                        "--chaos",
                        "--json",
                        "--keep",
                        "--data");
    }

    private int execute(String... words) {
        String[] arguments =
                Stream.concat(Stream.of("cluster"), Stream.of(words)).toArray(String[]::new);
        return Bench.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }
}
