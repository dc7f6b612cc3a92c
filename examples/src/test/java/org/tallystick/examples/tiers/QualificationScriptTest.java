package org.tallystick.examples.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** Runs {@code .ci/qualify} in a repository whose checks are stubs. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
class QualificationScriptTest {
    @TempDir
    private Path checkout;

    @BeforeEach
    void createRepository() throws Exception {
        Files.createDirectories(checkout.resolve(".ci/platform"));
        stub("platform/arm.sh", "");
        Files.copy(Path.of("../.ci/qualify"), checkout.resolve(".ci/qualify"));
        Files.writeString(checkout.resolve(".gitignore"), "target/\n");
        shell("git init -q");
    }

    @Test
    void eachRowHasTheCommitAndOutcomeOfItsLatestRun() throws Exception {
        stub("release-check", """
                echo '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in ATest'
                echo '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0'
                echo '[WARNING] Tests run: 5, Failures: 0, Errors: 0, Skipped: 1'
                """);
        stub("fuzz", "echo 'one finding'; exit 1");
        String first = commit();
        Programs.Ended failed = shell("sh .ci/qualify release fuzzing");

        stub("fuzz", "echo 'no findings'");
        String second = commit();
        Programs.Ended repeated = shell("sh .ci/qualify fuzzing");

        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.output()).contains(first + " | FAILED | one finding |");
        assertThat(repeated.code()).isZero();
        assertThat(repeated.output())
                .contains(first + " | passed | 7 tests, 0 failed, 1 skipped |")
                .contains(second + " | passed | no findings |")
                .contains("| kills | | | not run |");
    }

    @Test
    void rejectsUncommittedChangesAndUnknownParts() throws Exception {
        commit();
        stub("fuzz", "exit 0");

        assertThat(shell("sh .ci/qualify fuzzing").output()).contains("commit or remove the changes");
        assertThat(shell("sh .ci/qualify fuzz").output()).contains("No part is named fuzz");
        assertThat(checkout.resolve("target")).doesNotExist();
    }

    @Test
    void theSimulationsHaveFiveThousandDifferentSeeds() throws Exception {
        List<Long> seeds = Pattern.compile("--runs (\\d+) --seed (\\d+)")
                .matcher(shell("sh .ci/qualify --list").output())
                .results()
                .flatMap(part -> LongStream.iterate(Long.parseLong(part.group(2)), seed -> seed + 1)
                        .limit(Long.parseLong(part.group(1)))
                        .boxed())
                .toList();

        assertThat(seeds).hasSize(5_000).doesNotHaveDuplicates();
    }

    @Test
    void theUpgradeIsAPartInARepositoryWithoutTags() throws Exception {
        assertThat(shell("sh .ci/qualify --list").output())
                .containsPattern("(?m)^upgrade sh examples/rolling-upgrade.sh [0-9a-f]{9}$");
    }

    @Test
    void resumesWithThePartsThatHaveNotPassed() throws Exception {
        stub("fuzz", "echo 'no findings'");
        stub("platforms", "echo \"tested $1\"");
        commit();
        Path results = Files.createDirectories(checkout.resolve("target/qualification"));
        for (String line : shell("sh .ci/qualify --list").output().lines().toList()) {
            String part = line.substring(0, line.indexOf(' '));
            if (!part.equals("platform-arm")) {
                String outcome = part.equals("fuzzing") ? "FAILED" : "passed";
                Files.writeString(results.resolve(part + ".row"), "| " + part + " | " + outcome + " |\n");
            }
        }

        Programs.Ended resumed = shell("sh .ci/qualify");

        assertThat(resumed.code()).isZero();
        assertThat(resumed.output())
                .contains("| passed | no findings |", "| passed | tested arm |", "| kills | passed |");
    }

    private void stub(String script, String commands) throws IOException {
        Files.writeString(checkout.resolve(".ci").resolve(script), commands);
    }

    private String commit() throws Exception {
        return shell(
                        "git add . && git -c user.name=A -c user.email=a@example.org -c commit.gpgsign=false commit -qm Change"
                                + " && git rev-parse --short=9 HEAD")
                .output()
                .strip();
    }

    private Programs.Ended shell(String command) throws Exception {
        return Programs.attempt(new ProcessBuilder("sh", "-c", command).directory(checkout.toFile()));
    }
}
