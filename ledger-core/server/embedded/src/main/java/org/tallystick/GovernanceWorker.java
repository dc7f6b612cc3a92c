package org.tallystick;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.common.runtime.Requester;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.LedgerException;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.JoiningNode;
import org.tallystick.node.internal.ReadinessAnnouncer;
import org.tallystick.node.internal.ReleaseErrors;
import org.tallystick.node.internal.TrustFileService;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.internal.Throwables;

/**
 * The governance work of an embedded node, on one thread. It advances the application's goals in the order of their submission,
 * announces that a new validator has caught up, and refreshes the warnings about unreleased contracts. Thread-safe.
 */
final class GovernanceWorker implements AutoCloseable {
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_GOALS = 64;

    private final Ledger ledger;
    private final ReadinessAnnouncer announcer;
    private final UnreleasedContracts unreleased;
    private final NodeRuntime threads;
    private final Executor callbacks;
    private final BackgroundTask task;
    private final Map<CompletableFuture<Void>, GovernanceGoal> goals = new LinkedHashMap<>(); // guarded by this
    private boolean isClosed; // guarded by this

    GovernanceWorker(Ledger ledger, NodeSettings settings, UnreleasedContracts unreleased) {
        TaskWarnings warnings = ledger.operations().taskWarnings();
        this.ledger = ledger;
        this.announcer =
                new ReadinessAnnouncer(ledger, new JoiningNode(settings::file, settings::identity, settings::client));
        this.unreleased = unreleased;
        this.threads = new SystemRuntime("tallystick", warnings);
        this.callbacks = threads.callbacks("governance-callbacks");
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(IDLE_INTERVAL), "follows the ledger's governance");
        this.task = BackgroundTask.builder(policy, threads, threads.serial("governance"))
                .reportTo(warnings)
                .build(this::runRound);
    }

    void start() {
        task.start(IDLE_INTERVAL);
    }

    /** Returns a future that completes when the goal is reached. */
    CompletableFuture<Void> submit(GovernanceGoal goal) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        synchronized (this) {
            if (isClosed) {
                return CompletableFuture.failedFuture(new LedgerClosedException());
            } else if (goals.size() == MAX_GOALS) {
                return CompletableFuture.failedFuture(
                        new LedgerException(MAX_GOALS + " changes are waiting for the ledger; wait for their futures"));
            }
            goals.put(result, goal);
        }
        task.wake();
        return result;
    }

    private Duration runRound() {
        announcer.check();
        Map<CompletableFuture<Void>, GovernanceGoal> pending = pendingGoals();
        Health health = ledger.health();
        if (health.isRunning()) {
            pending.forEach(this::advance);
            unreleased.refresh(ledger);
        } else if (!health.isLive()) {
            pending.keySet().forEach(result -> fail(result, new LedgerException(health.describe())));
        }
        return pending.isEmpty() ? IDLE_INTERVAL : BUSY_INTERVAL;
    }

    private synchronized Map<CompletableFuture<Void>, GovernanceGoal> pendingGoals() {
        goals.keySet().removeIf(CompletableFuture::isDone);
        return new LinkedHashMap<>(goals);
    }

    private void advance(CompletableFuture<Void> result, GovernanceGoal goal) {
        try {
            if (advanceOrRetry(goal)) {
                unreleased.refresh(ledger);
                TrustFileService.of(ledger).ifPresent(TrustFileService::updateEpoch);
                finish(result, () -> result.complete(null));
            }
        } catch (IllegalStateException e) {
            fail(result, ReleaseErrors.of(e));
        } catch (RuntimeException e) {
            fail(result, Throwables.unwrap(e));
        }
    }

    /** A goal reads the state several times, and a block in between may have executed its proposal. */
    private boolean advanceOrRetry(GovernanceGoal goal) {
        long height = StoredHead.of(ledger).height();
        try {
            return goal.advance();
        } catch (RuntimeException e) {
            if (StoredHead.of(ledger).height() == height) {
                throw e;
            }
            return goal.advance();
        }
    }

    /** Closing the node also fails a vote that is in flight; the caller sees one exception for all such cases. */
    private void fail(CompletableFuture<Void> result, Throwable cause) {
        Throwable reported = ledger.health().state() == Health.State.CLOSED ? new LedgerClosedException() : cause;
        finish(result, () -> result.completeExceptionally(reported));
    }

    /** Completes on another thread, since a callback may wait for the next goal. */
    private synchronized void finish(CompletableFuture<Void> result, Runnable completion) {
        if (goals.remove(result) != null) {
            callbacks.execute(() -> Requester.runApplicationCode(completion));
        }
    }

    /** Call it after the ledger is closed, so that no round is waiting for a call. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            List.copyOf(goals.keySet()).forEach(result -> fail(result, new LedgerClosedException()));
        }
        task.close();
        threads.close();
    }
}
