package org.tallystick.benchmarks.soak;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.benchmarks.fixture.ProcessUsage;

/** A process of its own that runs a program of this package, and is read line by line. */
final class Child implements AutoCloseable {
    private final Process process;
    private final Thread reader;

    Child(List<String> flags, Class<?> program, List<String> arguments, Consumer<String> lines) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=off");
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(program.getName());
        command.addAll(arguments);
        process =
                new ProcessBuilder(command).redirectError(new File("/dev/null")).start();
        reader = new Thread(() -> read(lines));
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Consumer<String> lines) {
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.accept(line);
            }
        } catch (IOException e) {
            lines.accept("END " + e.getMessage()); // it was killed
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Ends it with SIGKILL, and returns when all that it said has been read. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
        reader.join();
    }

    /** A field of its status in MiB, such as VmRSS; 0 when it is gone. */
    long mebibytes(String field) {
        return ProcessUsage.kibibytes(process.pid(), field) >> 10;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
