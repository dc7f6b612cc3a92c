package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.testkit.RunLength;

/** Processes of our own, for what cannot be tested within one. */
final class ChildProcess {
    private ChildProcess() {}

    /** Starts a main class on the class path of the test, with a heap whose pages are all there from the start. */
    static Process start(Class<?> main, Path directory) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms96m",
                "-Xmx96m",
                "-XX:+AlwaysPreTouch",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED"));
        if (RunLength.isFull()) {
            command.add("-Dtallystick.runs=full");
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), directory.toString()));
        ProcessBuilder child = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        // Each of glibc's arenas keeps some freed memory. New threads fill them one by one, which would look like a
        // leak.
        child.environment().put("MALLOC_ARENA_MAX", "1");
        return child.start();
    }

    /** Kills it as a power cut would, but leaves what it has printed to be read. */
    static void kill(Process process) throws InterruptedException {
        process.toHandle().destroyForcibly();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }
}
