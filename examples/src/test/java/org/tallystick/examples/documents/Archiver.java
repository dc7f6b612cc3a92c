package org.tallystick.examples.documents;

import java.time.Duration;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/** The service of {@code extend/extensions.md}. */
final class Archiver implements LedgerService {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Runnable archive;
    private NodeRuntime runtime;
    private BackgroundTask task;

    Archiver(Runnable archive) {
        this.archive = archive;
    }

    @Override
    public void start(Ledger ledger) {
        runtime = ledger.operations().newRuntime("archiver");
        task = BackgroundTask.builder(RetryPolicy.of(BACKOFF, "archives orders"), runtime, runtime.serial("task"))
                .reportTo(ledger.operations().taskWarnings())
                .startPeriodic(Duration.ofSeconds(10), archive);
    }

    @Override
    public void close() {
        task.close();
        runtime.close();
    }
}
