package org.tallystick.benchmarks.start;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.node.cluster.ChildJvm;

/** A child process that has reported readiness. Closing it closes its input and waits for it to exit. */
final class StartedProcess implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final ChildJvm child;
    private final long readyNanos;

    private StartedProcess(ChildJvm child, long readyNanos) {
        this.child = child;
        this.readyNanos = readyNanos;
    }

    /** Starts a program from this package on the current class path and waits until it is ready. */
    static StartedProcess of(List<String> flags, Class<?> program, List<String> args) throws IOException {
        ChildJvm.Command command = ChildJvm.command(program)
                .jvmOptions(flags)
                // Logging cost depends on the application, so logging is disabled.
                .jvmOptions("-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider")
                .arguments(args.toArray())
                .exitsOnEndOfInput();
        long start = System.nanoTime();
        ChildJvm child = command.start();
        BufferedReader lines = child.process().inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals(StartCommand.READY)) {
                return new StartedProcess(child, System.nanoTime() - start);
            }
        }
        child.kill();
        throw new IOException(program.getSimpleName() + " ended before it was ready");
    }

    /** The time from launch until the process was ready. */
    double readyMillis() {
        return readyNanos / 1e6;
    }

    /** Reads a process status field, such as VmRSS, in MiB. */
    double mebibytes(String field) {
        return ProcessUsage.kibibytes(child.process().pid(), field) / 1024.0;
    }

    /** The CPU time so far. */
    double cpuMillis() {
        return child.process().info().totalCpuDuration().orElseThrow().toNanos() / 1e6;
    }

    @Override
    public void close() throws IOException {
        if (!child.stop(STOP_TIMEOUT)) {
            throw new IOException("a process did not exit when its input was closed");
        }
    }
}
