package org.tallystick.benchmarks.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TimedRunTest {
    @Test
    void addsUserAndSystemTimeOfTheChildrenAndNotOfTheShell() throws IOException {
        assertThat(TimedRun.read(0, "valid\n0m9.000s 0m9.000s\n1m2.500000s 0m0.25s\n"))
                .isEqualTo(new TimedRun(0, "valid\n", 62.75));
    }

    @Test
    void timesThatTheProgramPrintsItselfDoNotCount() throws IOException {
        String printed = "0m0.1s 0m0.1s\n0m0.1s 0m0.1s\n";

        assertThat(TimedRun.read(0, printed + "0m0.0s 0m0.0s\n0m3.0s 0m1.0s\n")).isEqualTo(new TimedRun(0, printed, 4));
    }

    @Test
    void noTimeIsAnErrorAndNotZero() {
        assertThatThrownBy(() -> TimedRun.read(137, "Killed\n")).hasMessageContaining("Killed");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // it has no sh
    void reportsStatusAndOutputOfARealProgram(@TempDir Path directory) throws Exception {
        TimedRun run = TimedRun.of(directory, List.of("sh", "-c", "echo 'a fault' >&2; exit 7"));

        assertThat(run.status()).isEqualTo(7);
        assertThat(run.output()).isEqualTo("a fault\n");
    }
}
