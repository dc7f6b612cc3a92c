package org.tallystick.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.Bench;

/** What the command answers before it starts a node; {@link ClusterCommandIT} runs real clusters. */
class ClusterCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void anUnknownFlagOrABadValueIsAUsageErrorThatSaysWhatIsRight() {
        assertThat(execute("--clients", "5", "--rate", "5")).isEqualTo(2);
        assertThat(err.toString()).contains("give either --clients or --rate");
        assertThat(execute("--rate", "5", "--loads", "1,2")).isEqualTo(2);
        assertThat(err.toString()).contains("--loads goes with --clients");
        assertThat(execute("--duration", "soon")).isEqualTo(2);
        assertThat(err.toString()).contains("write 250ms, 60s, 2m or 1.5h");
        assertThat(execute("--nodes", "3", "--chaos")).isEqualTo(2);
        assertThat(err.toString()).contains("at least 4 nodes");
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
    void helpNamesEveryFlag() {
        assertThat(execute("--help")).isZero();
        assertThat(out.toString())
                .contains(
                        "--nodes",
                        "--clients",
                        "--rate",
                        "--loads",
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
