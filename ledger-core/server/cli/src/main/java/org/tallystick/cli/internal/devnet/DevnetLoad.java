package org.tallystick.cli.internal.devnet;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.RunCommand;

/** A light load for a devnet: the running nodes take turns to overwrite a few keys, each in a store of its own. */
final class DevnetLoad {
    private static final Duration INTERVAL = Duration.ofMillis(450);
    private static final int KEYS = 5;

    private final RunningDevnet devnet;
    private long count; // only the background task uses it

    DevnetLoad(RunningDevnet devnet) {
        this.devnet = devnet;
    }

    /** Writes until the executor is shut down. */
    void startOn(ScheduledExecutorService threads) {
        RunCommand.taskOn(threads, "writes the demo load", INTERVAL)
                .build(() -> {
                    write();
                    return INTERVAL;
                })
                .start(Duration.ZERO);
    }

    private void write() throws InterruptedException {
        List<String> running = devnet.nodes().running();
        if (running.isEmpty()) {
            return;
        }
        count++;
        String node = running.get((int) (count % running.size()));
        try {
            devnet.nodes()
                    .execute(node, List.of("kv", "put", "load-" + node, "sensor-" + count % KEYS, "reading " + count));
        } catch (Exit.CommandFailure expected) {
            // Users stop nodes on purpose. The next round tries another one.
        }
    }
}
