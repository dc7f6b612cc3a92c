package org.tallystick.cli.internal.node;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Projection;
import org.tallystick.internal.client.StoredHead;

/**
 * Logs startup progress until calls can become final and the SQL projection has caught up. It is registered as a service ahead
 * of the projection to detect when the store is open. Thread-safe.
 */
final class StartProgress implements LedgerService {
    /** The interval between calls to {@link #report()}. */
    static final Duration INTERVAL = Duration.ofSeconds(3);

    /** A node may wait days for its peers. After this many identical reports, only one in this many is logged. */
    private static final int EQUAL_REPORTS = 20;

    private final Consumer<String> log;
    private String step = "Opening the keys and the application.";
    private Optional<Ledger> opened = Optional.empty();
    private String lastActivity = "";
    private long repetitions;
    private long rounds;
    private boolean isComplete;

    StartProgress(Consumer<String> log) {
        this.log = log;
    }

    synchronized void onOpeningStore() {
        step = "Opening and checking the store.";
    }

    @Override
    public synchronized void start(Ledger ledger) {
        step = "The store is open at block " + StoredHead.of(ledger).height()
                + ". Starting the projection, the application and the gateway.";
    }

    synchronized void opened(Ledger ledger) {
        opened = Optional.of(ledger);
    }

    synchronized void report() {
        if (!isComplete) {
            report(
                    opened.isEmpty()
                            ? Optional.of(step)
                            : activity(
                                    opened.get().health(),
                                    opened.get().service(Projection.class).map(Projection::lag)));
        }
    }

    /** Reports the current activity; empty means that startup is complete. */
    synchronized void report(Optional<String> activity) {
        long seconds = ++rounds * INTERVAL.toSeconds();
        if (activity.isEmpty()) {
            isComplete = true;
            log.accept("Startup complete.");
            return;
        }
        repetitions = activity.get().equals(lastActivity) ? repetitions + 1 : 0;
        lastActivity = activity.get();
        if (repetitions < EQUAL_REPORTS || repetitions % EQUAL_REPORTS == 0) {
            log.accept("Starting, " + seconds + " s: " + lastActivity);
        }
    }

    /** Returns the remaining startup work. Ignores the small lag that the projection always has on a busy ledger. */
    static Optional<String> activity(Health health, Optional<Projection.Lag> projection) {
        if (!health.isRunning()) {
            return Optional.of(health.describe());
        }
        return projection
                .filter(lag -> lag.problem().isPresent()
                        || (lag.blocks() > 0 && lag.time().compareTo(Duration.ofSeconds(1)) >= 0))
                .map(lag -> lag.problem().isPresent()
                        ? "The SQL tables cannot be written: " + lag.problem().get()
                        : "Writing the SQL tables: " + lag.blocks() + (lag.blocks() == 1 ? " block" : " blocks")
                                + " to go.");
    }

    @Override
    public synchronized void close() {
        isComplete = true;
    }
}
