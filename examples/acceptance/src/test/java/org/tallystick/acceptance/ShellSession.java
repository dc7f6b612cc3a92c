package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.tallystick.fixtures.Programs;

/** A running {@code bash}. Like a terminal, it keeps its directory, variables and background jobs between commands. */
final class ShellSession implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(8);

    private final Path files;
    private final Process bash;
    private final Writer input;

    /** @param files an empty directory for the scripts and their output */
    ShellSession(Path directory, Map<String, String> environment, Path files) throws IOException {
        this.files = files;
        ProcessBuilder builder = new ProcessBuilder("bash").directory(directory.toFile());
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("(?i)TALLYSTICK_.*|MAVEN_(OPTS|PROJECTBASEDIR)|.*JAVA.*_OPTIONS"));
        builder.environment().putAll(environment);
        builder.environment().put("SESSION", files.toString());
        bash = builder.redirectErrorStream(true)
                .redirectOutput(files.resolve("bash.log").toFile())
                .start();
        input = bash.outputWriter(UTF_8);
    }

    /** Starts commands without waiting for them. */
    void start(String commands) throws IOException {
        Files.deleteIfExists(files.resolve("status"));
        Files.writeString(files.resolve("output"), "");
        Files.writeString(files.resolve("script"), "trap 'failed=$?' ERR\n" + commands + "\ntrap - ERR\n");
        input.write("""
                failed=0
                . "$SESSION/script" </dev/null >>"$SESSION/output" 2>&1
                echo $failed >"$SESSION/next" && mv "$SESSION/next" "$SESSION/status"
                """);
        input.flush();
    }

    /** Runs commands. The result has the exit code of the last one that failed, or else 0. */
    Programs.Ended run(String commands) throws IOException {
        start(commands);
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(hasEnded()).as(commands + output()).isTrue());
        return new Programs.Ended(
                Integer.parseInt(Files.readString(files.resolve("status")).strip()), output());
    }

    boolean hasEnded() {
        return Files.exists(files.resolve("status")) || !bash.isAlive();
    }

    /** Returns what the latest commands have printed so far, without colours. */
    String output() throws IOException {
        return new String(Files.readAllBytes(files.resolve("output")), UTF_8).replaceAll("\\e\\[[0-9;]*m", "");
    }

    @Override
    public void close() {
        bash.descendants().forEach(ProcessHandle::destroyForcibly);
        bash.destroyForcibly().onExit().join();
    }
}
