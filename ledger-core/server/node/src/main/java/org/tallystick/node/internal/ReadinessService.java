package org.tallystick.node.internal;

import java.time.Duration;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;

/** Runs a {@link ReadinessAnnouncer} for as long as its node is open. Thread-safe. */
public final class ReadinessService implements LedgerService {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final JoiningNode node;
    private NodeRuntime threads; // null until started; guarded by this
    private BackgroundTask task; // likewise

    /** Creates the service of a node. */
    public ReadinessService(JoiningNode node) {
        this.node = node;
    }

    @Override
    public synchronized void start(Ledger ledger) {
        TaskWarnings warnings = ledger.operations().taskWarnings();
        ReadinessAnnouncer announcer = new ReadinessAnnouncer(ledger, node);
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(INTERVAL), "announces this validator's readiness");
        threads = new SystemRuntime("tallystick", warnings);
        task = BackgroundTask.builder(policy, threads, threads.serial("readiness"))
                .reportTo(warnings)
                .startPeriodic(INTERVAL, announcer::check);
    }

    @Override
    public synchronized void close() {
        if (task != null) {
            task.close();
            threads.close();
        }
    }
}
