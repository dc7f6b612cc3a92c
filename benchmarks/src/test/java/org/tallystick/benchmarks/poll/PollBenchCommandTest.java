package org.tallystick.benchmarks.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.ExitStatus;
import picocli.CommandLine;

/** Uses fake programs that only report how long they took. */
class PollBenchCommandTest {
    private final StringWriter errors = new StringWriter();
    private final List<Path> copies = new ArrayList<>();
    private TimedRun version = new TimedRun(0, "3.0\n", 0);

    @TempDir
    private Path directory;

    @BeforeEach
    void writeARecord() throws IOException {
        Files.writeString(directory.resolve("record"), "{\"uuid\":\"Referendum2345\"}");
    }

    @Test
    void theRatioOfMediansMustBeAtMostAHalf() {
        assertThat(bench(took(1), took(4), took(9), took(4), took(2), took(1))).isEqualTo(ExitStatus.PASSED);
        assertThat(directory.resolve("figures")).content().containsPattern("cpu_ratio\"\\s*:\\s*0.5\\b");
        assertThat(copies)
                .hasSize(6)
                .allSatisfy(copy -> assertThat(copy.getParent()).doesNotExist());

        assertThat(bench(took(2.1), took(4))).isEqualTo(ExitStatus.FAILED);
    }

    @Test
    void aQuickRejectionIsNotAResult() {
        TimedRun rejection = new TimedRun(1, "invalid", 9);

        assertThat(bench(rejection, took(100))).isEqualTo(ExitStatus.FAILED);
        assertThat(bench(took(1), rejection)).isEqualTo(ExitStatus.FAILED);
        assertThat(directory.resolve("figures")).doesNotExist();
    }

    @Test
    void whatIsMissingIsNamedBeforeAnythingRuns() throws IOException {
        version = new TimedRun(127, "not found", 0);
        assertThat(bench(took(1), took(2))).isNotZero();
        assertThat(bench()).isEqualTo(ExitStatus.USAGE);
        Files.writeString(directory.resolve("record"), "a letter");
        assertThat(bench(took(1), took(2))).isEqualTo(ExitStatus.USAGE);

        assertThat(errors.toString()).contains("must be on the PATH", "--runs must be", "is not the record of a poll");
        assertThat(copies).isEmpty();
    }

    private static TimedRun took(double seconds) {
        return new TimedRun(0, "", seconds);
    }

    /** The runs alternate between poll verify and belenios-tool. */
    private int bench(TimedRun... runs) {
        Iterator<TimedRun> next = List.of(runs).iterator();
        PollBenchCommand command = new PollBenchCommand((where, words) -> {
            if (words.get(1).startsWith("--")) {
                return version;
            }
            Path copy = where.resolve("Referendum2345.bel");
            assertThat(copy).hasSameBinaryContentAs(directory.resolve("record"));
            copies.add(copy);
            return next.next();
        });
        return new CommandLine(command)
                .setErr(new PrintWriter(errors, true))
                .execute(
                        directory.resolve("record").toString(),
                        "--runs=" + runs.length / 2,
                        "--json=" + directory.resolve("figures"));
    }
}
