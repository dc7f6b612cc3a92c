package org.tallystick.internal.node.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.internal.common.runtime.Completion;
import org.tallystick.internal.common.runtime.Requester;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Throwables;

/** Polls a node's health on behalf of the application, until the runtime is closed. */
public final class HealthWatch {
    private static final ThrottledLogger LOG = ThrottledLogger.of(HealthWatch.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * How far a node has synced.
     *
     * @param target the greatest height that the node has good reason to believe final
     */
    public record SyncPosition(long height, long target) {}

    private final NodeRuntime runtime;
    private final Executor callbacks;
    private final RetryDelays retryDelays;
    private final TaskWarnings warnings;
    private final Supplier<Health> health;
    private final Supplier<SyncPosition> position;
    private final List<BackgroundTask> listenerTasks = new CopyOnWriteArrayList<>();

    public HealthWatch(
            NodeRuntime runtime,
            Executor callbacks,
            RetryDelays retryDelays,
            TaskWarnings warnings,
            Supplier<Health> health,
            Supplier<SyncPosition> position) {
        this.runtime = runtime;
        this.callbacks = Completion.forBackgroundTasks(callbacks);
        this.retryDelays = retryDelays;
        this.warnings = warnings;
        this.health = health;
        this.position = position;
    }

    /** Notifies a listener of changes, one at a time. The listener may block. */
    public void subscribe(Consumer<Health> listener) {
        AtomicReference<Health> lastReported = new AtomicReference<>();
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(POLL_INTERVAL), "notifies a health listener")
                .withSanitizer(SafeText::thrown);
        BackgroundTask task = BackgroundTask.builder(policy, runtime::scheduleRoutine, callbacks)
                .reportTo(warnings)
                .build(() -> {
                    Health now = health.get();
                    if (!now.equals(lastReported.getAndSet(now))) {
                        notifyListener(listener, now);
                    }
                    return POLL_INTERVAL;
                });
        listenerTasks.add(task);
        task.wake();
    }

    /** Polls for the listeners at once, even if their timers were lost for lack of memory. */
    public void restartListeners() {
        listenerTasks.forEach(BackgroundTask::retryNow);
    }

    /** A listener's exception is not a warning, which would change the health and call the listener again. */
    private static void notifyListener(Consumer<Health> listener, Health now) {
        try {
            Requester.runApplicationCode(() -> listener.accept(now));
        } catch (RuntimeException | Error e) {
            LOG.error("the health listener threw an exception", SafeText.thrown(e));
        }
    }

    /** See {@code Ledger.ready}. Each caller gets a separate future. */
    public CompletableFuture<Void> ready() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        completeWhenReady(ready, Long.MAX_VALUE);
        return ready;
    }

    /**
     * A running node may lack a few blocks, which on a young ledger are all of them. So this also waits for the lowest target seen
     * while the node was running. Under load, the newest target might never be reached.
     */
    private void completeWhenReady(CompletableFuture<Void> ready, long lowestTarget) {
        Health now = health.get();
        Optional<SyncPosition> running = now.isRunning() ? Optional.of(position.get()) : Optional.empty();
        long target = Math.min(lowestTarget, running.map(SyncPosition::target).orElse(Long.MAX_VALUE));
        if (running.isPresent() && running.get().height() >= target) {
            ready.complete(null);
        } else if (now.state() == Health.State.FAILED) {
            ready.completeExceptionally(new LedgerException(now.describe()));
        } else if (now.state() == Health.State.CLOSED) {
            ready.completeExceptionally(new LedgerClosedException());
        } else if (!ready.isDone()) { // otherwise the caller has cancelled it
            retryDelays
                    .afterRoutine(POLL_INTERVAL)
                    .thenRun(() -> completeWhenReady(ready, target))
                    .exceptionally(failure -> {
                        ready.completeExceptionally(Throwables.unwrap(failure));
                        return null;
                    });
        }
    }
}
