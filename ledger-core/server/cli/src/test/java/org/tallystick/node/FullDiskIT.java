package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** Runs {@link FullDiskScenario} in a process that has a small file system of its own. Needs Linux with user namespaces. */
class FullDiskIT {
    @TempDir
    private Path directory;

    private ProcessBuilder withSmallDisk(String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of("unshare", "--map-root-user", "--mount", "sh", "-c"));
        words.add("mount -t tmpfs -o size=160m tmpfs \"$0\" && exec \"$@\"");
        words.add(Files.createDirectories(directory.resolve("small")).toString());
        words.addAll(List.of(command));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("LC_ALL", "C"); // for the system's messages
        return builder;
    }

    private boolean canMount() throws InterruptedException {
        try {
            return Programs.attempt(withSmallDisk("true")).code() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void aHostOnAFullDiskLosesNothingCanDestroyATenantAndContinuesAutomatically() throws Exception {
        assumeTrue(canMount(), "needs unshare, and the right to mount in a namespace");

        ProcessBuilder scenario = withSmallDisk(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                FullDiskScenario.class.getName(),
                directory.resolve("small").toString(),
                directory.resolve("large").toString());
        Programs.Ended ended = Programs.attempt(scenario, Duration.ofMinutes(10));

        assertThat(ended.code()).withFailMessage("%s", ended.output()).isZero();
    }
}
