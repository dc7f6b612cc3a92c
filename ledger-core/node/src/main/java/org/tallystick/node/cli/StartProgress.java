package org.tallystick.node.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Projection;

/**
 * Says what a starting node is doing, until calls become final and its lists are complete. As a service that starts before the
 * projection, it learns when the store is open. Safe for use by several threads.
 */
final class StartProgress implements LedgerService {
    /** The time between two calls of {@link #report()}. */
    static final Duration INTERVAL = Duration.ofSeconds(3);

    /** A node may wait days for its peers. After this many equal reports, only one in this many is given. */
    private static final int EQUAL_REPORTS = 20;

    private final Consumer<String> log;
    private String step = "Opening the keys and the application.";
    private Optional<Ledger> opened = Optional.empty();
    private String lastActivity = "";
    private long repetitions;
    private long rounds;
    private boolean isOver;

    StartProgress(Consumer<String> log) {
        this.log = log;
    }

    synchronized void opensStore() {
        step = "Opening and checking the store.";
    }

    @Override
    public synchronized void start(Ledger ledger) {
        step = "The store is open at block " + ledger.head().height()
                + ". Starting the projection, the application and the gateway.";
    }

    synchronized void opened(Ledger ledger) {
        opened = Optional.of(ledger);
    }

    synchronized void report() {
        if (!isOver) {
            report(
                    opened.isEmpty()
                            ? Optional.of(step)
                            : activity(
                                    opened.get().health(),
                                    opened.get().service(Projection.class).map(Projection::lag)));
        }
    }

    /** Takes what the node is doing; nothing if its start is complete. */
    synchronized void report(Optional<String> activity) {
        long seconds = ++rounds * INTERVAL.toSeconds();
        if (activity.isEmpty()) {
            isOver = true;
            log.accept("The start is complete.");
            return;
        }
        repetitions = activity.get().equals(lastActivity) ? repetitions + 1 : 0;
        lastActivity = activity.get();
        if (repetitions < EQUAL_REPORTS || repetitions % EQUAL_REPORTS == 0) {
            log.accept("Starting, " + seconds + " s: " + lastActivity);
        }
    }

    /** What an open node still has to do. A busy ledger's projection is always a moment behind, which does not count. */
    static Optional<String> activity(Health health, Optional<Projection.Lag> projection) {
        if (!health.isRunning()) {
            return Optional.of(health.describe());
        }
        return projection
                .filter(lag -> lag.problem().isPresent()
                        || (lag.blocks() > 0 && lag.time().compareTo(Duration.ofSeconds(1)) >= 0))
                .map(lag -> lag.problem().isPresent()
                        ? lag.suggestion()
                        : "Writing the lists: " + lag.blocks() + " blocks to go.");
    }

    @Override
    public synchronized void close() {
        isOver = true;
    }
}
