package org.tallystick.benchmarks.start;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.node.cluster.ChildJvm;

/** A process that was started and has said that it is ready. Closing it ends its input, and waits for its end. */
final class Started implements AutoCloseable {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    private final ChildJvm child;
    private final long readyNanos;

    private Started(ChildJvm child, long readyNanos) {
        this.child = child;
        this.readyNanos = readyNanos;
    }

    /** Starts a program of this package with the same class path, and returns when it is ready. */
    static Started of(List<String> flags, Class<?> program, List<String> words) throws IOException {
        ChildJvm.Command command = ChildJvm.command(program)
                .jvmOptions(flags)
                // Where a log goes, and what that takes, is the application's choice: here it goes nowhere.
                .jvmOptions("-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider")
                .arguments(words.toArray())
                .endsWithItsInput();
        long start = System.nanoTime();
        ChildJvm child = command.start();
        BufferedReader lines = child.process().inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals(StartCommand.READY)) {
                return new Started(child, System.nanoTime() - start);
            }
        }
        child.kill();
        throw new IOException(program.getSimpleName() + " ended before it was ready");
    }

    /** From its start until it was ready. */
    double readyMillis() {
        return readyNanos / 1e6;
    }

    /** A field of its status in MiB, such as VmRSS. */
    double mebibytes(String field) {
        return ProcessUsage.kibibytes(child.process().pid(), field) / 1024.0;
    }

    /** Its processor time so far. */
    double processorMillis() {
        return child.process().info().totalCpuDuration().orElseThrow().toNanos() / 1e6;
    }

    @Override
    public void close() throws IOException {
        if (!child.stop(STOP_LIMIT)) {
            throw new IOException("a process did not end with its input");
        }
    }
}
