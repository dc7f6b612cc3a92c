package org.tallystick.cli.internal.devnet;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.RunCommand;

/**
 * Prints a line for each final transaction of a devnet. A round has a bounded number of lines, and the rounds are spaced, so a heavy
 * load does not flood the terminal. After a round without a new block, the next running node is asked.
 */
final class DevnetFeed {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final RunningDevnet devnet;

    // Only the background task uses these after the start.
    private long next;
    private int turn;

    /** Starts after the last block of any running node. */
    DevnetFeed(RunningDevnet devnet) throws InterruptedException {
        this.devnet = devnet;
        for (Map<?, ?> status : devnet.nodes().statuses().values()) {
            next = Math.max(next, Long.parseLong(status.get("height").toString()) + 1);
        }
    }

    /** Prints until the executor is shut down. */
    void startOn(ScheduledExecutorService threads) {
        RunCommand.taskOn(threads, "prints the transactions", INTERVAL)
                .build(() -> {
                    poll();
                    return INTERVAL;
                })
                .start(Duration.ZERO);
    }

    private void poll() throws InterruptedException {
        List<String> running = devnet.nodes().running();
        if (running.isEmpty()) {
            return;
        }
        long before = next;
        try {
            String node = running.get(Math.floorMod(turn, running.size()));
            Map<?, ?> reply = devnet.nodes().execute(node, List.of("show", "poll", Long.toString(next)));
            ((List<?>) reply.get("lines")).forEach(line -> devnet.report(line.toString()));
            next = Long.parseLong(reply.get("next").toString());
        } catch (Exit.CommandFailure expected) {
            // Users stop nodes on purpose.
        }
        if (next == before) {
            turn++;
        }
    }
}
