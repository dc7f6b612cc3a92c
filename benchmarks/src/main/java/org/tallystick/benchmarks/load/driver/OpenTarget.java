package org.tallystick.benchmarks.load.driver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.Tallystick;

/** Makes each write as a {@link FirstWrite}, in a new JVM with default flags. Its latency includes the start of that JVM. */
final class OpenTarget implements LoadTarget {
    private final Path directory;
    private final List<Process> programs = new ArrayList<>();

    OpenTarget(Path directory) {
        this.directory = directory;
    }

    @Override
    public CompletableFuture<?> write(long number) {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                FirstWrite.class.getName(),
                ledgerOf(number).toString(),
                RandomText.of(number));
        try {
            Process program =
                    command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            programs.add(program);
            if (program.inputReader(StandardCharsets.UTF_8).lines().noneMatch(FirstWrite.FINAL::equals)) {
                throw new IOException("the program has exited without a write; see its output above");
            }
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Path ledgerOf(long number) {
        return directory.resolve("ledger" + number);
    }

    /** Waits for the programs to exit, so that closing a ledger does not slow down the next measurement. */
    @Override
    public void flush() {
        programs.forEach(program -> program.onExit().join());
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        for (int number = 0; number < programs.size(); number++) {
            long written = number;
            try (Tallystick ledger = Tallystick.open(ledgerOf(number))) {
                ledger.log(FirstWrite.LOG).get(0).join().ifPresent(entry -> readBack.check(written, entry.text()));
            }
        }
        return readBack.problems(writes);
    }

    @Override
    public void close() {
        programs.forEach(Process::destroy);
    }
}
