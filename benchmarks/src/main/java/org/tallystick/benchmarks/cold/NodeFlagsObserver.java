package org.tallystick.benchmarks.cold;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.fixture.ProcessUsage;

/** Reads the command line of a running cluster's nodes from outside, which works for any commit. */
final class NodeFlagsObserver implements AutoCloseable {
    private static final int NODES = 4;
    private static final int INTERVAL_SECONDS = 10;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile List<String> flags = List.of();

    @SuppressWarnings("FutureReturnValueIgnored") // after a failure the flags are reported as unknown
    NodeFlagsObserver() {
        timer.scheduleAtFixedRate(this::observe, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void observe() {
        ProcessHandle.current()
                .children()
                .map(launcher -> launcher.children().toList())
                .filter(nodes -> nodes.size() == NODES)
                .flatMap(nodes -> nodes.get(0).info().commandLine().stream())
                .forEach(line -> flags = ProcessUsage.jvmFlags(line));
    }

    /** The flags that were seen last; empty if no cluster was seen. */
    List<String> flags() {
        return flags;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
