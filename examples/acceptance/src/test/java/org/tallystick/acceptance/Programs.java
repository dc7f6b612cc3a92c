package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs other programs. */
final class Programs {
    private Programs() {}

    /** A program's exit code and complete output. */
    record Ended(int code, String output) {}

    /** The output of a command, which must succeed within five minutes. */
    static String run(ProcessBuilder command) throws Exception {
        Ended ended = attempt(command);
        assertThat(ended.code()).as("%s%n%s", command.command(), ended.output()).isZero();
        return ended.output();
    }

    /** The standard output alone of a command that must succeed. In the joint output a message can land inside a long line. */
    static String standardOutput(ProcessBuilder command) throws Exception {
        Path output = Files.createTempFile(Path.of("target"), "program", ".out");
        Path log = Files.createTempFile(Path.of("target"), "program", ".log");
        Ended ended = await(command.redirectOutput(output.toFile()).redirectError(log.toFile()), log);
        assertThat(ended.code()).as("%s%n%s", command.command(), ended.output()).isZero();
        return Files.readString(output);
    }

    /** Runs a command that may fail, but must end within five minutes. */
    static Ended attempt(ProcessBuilder command) throws Exception {
        Path log = Files.createTempFile(Path.of("target"), "program", ".log");
        return await(command.redirectErrorStream(true).redirectOutput(log.toFile()), log);
    }

    private static Ended await(ProcessBuilder command, Path log) throws Exception {
        Process process = command.start();
        try {
            boolean ended = process.waitFor(5, TimeUnit.MINUTES);
            assertThat(ended)
                    .as("%s%n%s", command.command(), Files.readString(log))
                    .isTrue();
            return new Ended(process.exitValue(), Files.readString(log));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    static boolean isInstalled(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(place -> Files.isExecutable(Path.of(place, name)));
    }

    static Path find(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is not on the path"));
    }
}
