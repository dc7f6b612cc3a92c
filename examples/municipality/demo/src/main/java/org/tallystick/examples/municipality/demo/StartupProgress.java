package org.tallystick.examples.municipality.demo;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints each startup step, with a progress message every few seconds. Thread-safe. */
public final class StartupProgress implements Consumer<String>, AutoCloseable {
    private static final long INTERVAL_SECONDS = 5;

    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private Future<?> reminder = CompletableFuture.completedFuture(null); // guarded by this

    @Override
    public synchronized void accept(String step) {
        reminder.cancel(false);
        print(step);
        reminder = timer.scheduleAtFixedRate(
                () -> print("  still working"), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void print(String line) {
        System.out.printf(
                Locale.ROOT, "%4d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), line);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
