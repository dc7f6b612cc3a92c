package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.tenant.ElasticThreadPool;
import org.tallystick.node.internal.tenant.HostExecutors;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.ThrottledLogger;

/** Reconciliation loop that runs every second: opens and reopens tenants, and resumes interrupted operations. */
final class TenantReconciler {
    private static final ThrottledLogger LOG = ThrottledLogger.of(TenantReconciler.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final int PARALLEL_MOVES = 2;

    /** Open tenants are checked round-robin: checking hundreds every second would keep an idle host busy. */
    private static final int HEALTH_CHECKS_PER_ROUND = 40;

    /** Opening is largely I/O-bound. */
    static final int PARALLEL_OPENINGS = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    private final Tenants tenants;
    private final TenantMigrationSender migrationSender;
    private final HostExecutors threads;
    private final ElasticThreadPool openExecutor;
    private final Executor migrationExecutor; // separate, so that an unresponsive host cannot delay opening
    private volatile List<String> warnings = List.of();
    private volatile boolean hasStarted;
    private long rounds; // confined to the reconciliation thread

    TenantReconciler(Tenants tenants, TenantMigrationSender migrationSender, HostExecutors threads) {
        this.tenants = tenants;
        this.migrationSender = migrationSender;
        this.threads = threads;
        this.openExecutor = threads.elasticPool("open", PARALLEL_OPENINGS);
        this.migrationExecutor = threads.pool("move", PARALLEL_MOVES);
    }

    List<String> warnings() {
        return warnings;
    }

    /** Whether every tenant present at startup has opened or failed. */
    boolean hasStarted() {
        return hasStarted;
    }

    /** Opens all tenants in parallel and waits up to the startup timeout, then continues in the background. */
    void start() {
        List<TenantRecord> all = List.copyOf(tenants.registry().tenants());
        CountDownLatch done = new CountDownLatch(all.size());
        all.forEach(tenant -> enqueue(tenants.slot(tenant.name()), openExecutor, tenants::reconcile, done::countDown));
        try {
            long startNanos = System.nanoTime();
            while (!done.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                openExecutor.resize(System.nanoTime());
                if (System.nanoTime() - startNanos >= STARTUP_TIMEOUT.toNanos()) {
                    LOG.warn("{} tenants are still opening", done.getCount());
                    break;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // they still open
        }
        warnings = findWarnings();
        hasStarted = true;
        threads.newTask("maintenance", RetryPolicy.of(Backoff.fixed(INTERVAL), "reconciles the tenants"), () -> {
                    round(System.nanoTime());
                    return INTERVAL;
                })
                .start(INTERVAL);
    }

    /** Runs one reconciliation pass at the given {@link System#nanoTime}. Failures are isolated per tenant. */
    void round(long now) {
        warnings = findWarnings();
        threads.logScope().reportDue();
        openExecutor.resize(now);
        migrationSender.link().closeTimedOut(now);
        List<TenantRecord> all = List.copyOf(tenants.registry().tenants());
        int roundsPerCycle = 1 + all.size() / HEALTH_CHECKS_PER_ROUND;
        rounds++;
        for (TenantRecord tenant : all) {
            TenantSlot slot = tenants.slot(tenant.name());
            boolean isItsTurn = Math.floorMod(tenant.name().hashCode() + rounds, roundsPerCycle) == 0;
            if (slot.open().isPresent() && !isItsTurn) {
                continue;
            }
            slot.logScope.reportDue();
            try {
                reconcile(tenant, slot, now);
            } catch (RuntimeException | LinkageError e) {
                slot.failed(e);
            }
        }
    }

    private void reconcile(TenantRecord tenant, TenantSlot slot, long now) {
        slot.open().ifPresent(open -> open.announcer().check());
        if (slot.lock.isLocked() || !slot.mayRetry(now)) {
            return;
        }
        if (tenant.stage() == Stage.LEAVING) {
            enqueue(slot, migrationExecutor, this::resumeMigration, () -> {});
        } else if (!tenants.isReconciled(tenant) || slot.problem().isPresent()) {
            enqueue(slot, openExecutor, tenants::reconcile, () -> {});
        }
    }

    /** Reloads records that are in doubt, and returns operator warnings. */
    private List<String> findWarnings() {
        tenants.registry().reread();
        List<String> found = new ArrayList<>(tenants.registry().problems());
        try {
            for (Path stray : tenants.files().orphanedDirectories(tenants.registry())) {
                found.add(
                        SafeText.line(stray + " is not a tenant of this host. Remove it, or add it with its genesis."));
            }
        } catch (IOException e) {
            found.add(SafeText.line(e.getMessage()));
        }
        return List.copyOf(found);
    }

    private void resumeMigration(TenantSlot slot) throws IOException {
        Optional<TenantRecord> tenant = tenants.registry().named(slot.name);
        if (tenant.isPresent() && tenant.get().stage() == Stage.LEAVING) {
            migrationSender.handOver(slot, tenant.get());
        }
    }

    private void enqueue(TenantSlot slot, Executor executor, TenantSlot.Step step, Runnable whenDone) {
        if (!slot.isQueued.compareAndSet(false, true)) {
            return;
        }
        executor.execute(() -> {
            try {
                tenants.change(slot.name, locked -> tenants.runAndRecordOutcome(locked, step));
            } catch (RuntimeException | Error e) {
                LOG.debug("operation on tenant {} failed; see its status", slot.name, SafeText.thrown(e));
            } finally {
                slot.isQueued.set(false);
                whenDone.run();
            }
        });
    }

    /** Closes all tenants in parallel, each after its in-flight step. */
    void closeTenants() {
        for (TenantSlot slot : tenants.beginClosing()) {
            openExecutor.execute(() -> {
                slot.lock.lock();
                try {
                    slot.close();
                } finally {
                    slot.lock.unlock();
                }
            });
        }
    }
}
