package org.tallystick.internal.node.repair;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.internal.node.chain.ConsumerCursors;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.StoreCompactor.Effort;
import org.tallystick.spi.storage.StoreCompactor.Progress;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;

/**
 * Prunes and compacts the store of a running node in the background: after the start, some seconds after new blocks, and on
 * request. Deletions run on the ledger thread, one small batch at a time, and compaction on a thread of its own. An idle ledger
 * has no timer. Thread-safe.
 */
public final class PruningTask {
    private static final ThrottledLogger LOG = ThrottledLogger.of(PruningTask.class);
    private static final Duration START_DELAY = Duration.ofSeconds(1);
    private static final Duration RUN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration NO_SPACE_DELAY = Duration.ofMinutes(1);
    private static final Backoff FAILURE_BACKOFF = new Backoff(RUN_INTERVAL, Duration.ofMinutes(10));

    /** The pause after a background step, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 3;

    /** How often a request waits for {@link #RETRY_DELAY} before it leaves pinned data to the background. */
    private static final int MAX_PINNED_STEPS = 10;

    private record Request(Retention retention, CompletableFuture<PruneResult> result) {}

    private final NodeRuntime runtime;
    private final Executor ledgerThread;
    private final FinalChain chain;
    private final LedgerStore store;
    private final Optional<StoreCompactor> compactor;
    private final Retention retention;
    private final Optional<Runnable> projectionPoll;
    private final BackgroundTask task;
    private final boolean isRecurring;
    private final AtomicBoolean hasNewBlocks = new AtomicBoolean();
    private volatile boolean hasNewTransactions;
    private Executor thread; // guarded by this; created lazily
    private Optional<Request> requested = Optional.empty(); // guarded by this
    private RuntimeException closeReason; // guarded by this

    // Used by rounds only.
    private PruningRun run; // null between runs
    private Optional<Request> serving = Optional.empty();
    private long bytesBefore;
    private int pinnedSteps;
    private long nextRunAt;

    /**
     * @param ledgerThread runs a task between commits; an exception there fails the node
     * @param projectionPoll updates the position of the node's projection, if it has one
     */
    public PruningTask(
            NodeRuntime runtime,
            Executor ledgerThread,
            FinalChain chain,
            LedgerStore store,
            Retention retention,
            Optional<Runnable> projectionPoll,
            TaskWarnings warnings) {
        this.runtime = runtime;
        this.ledgerThread = ledgerThread;
        this.chain = chain;
        this.store = store;
        this.compactor = store.compactor();
        this.retention = retention;
        this.projectionPoll = projectionPoll;
        this.isRecurring = compactor.isPresent() || !retention.keepsAllBlocks();
        this.nextRunAt = runtime.nanoTime();
        this.task = BackgroundTask.builder(
                        RetryPolicy.of(FAILURE_BACKOFF, "prunes and compacts the store"),
                        runtime,
                        round -> thread().execute(round))
                .reportTo(warnings)
                .buildAsync(this::round);
    }

    private synchronized Executor thread() {
        if (thread == null) {
            thread = runtime.serial("pruning");
        }
        return thread;
    }

    /** Schedules the first run, if there can be anything to do. */
    public void start() {
        if (isRecurring || (!retention.oldState() && chain.hasHistoricalState())) {
            task.start(START_DELAY);
        }
    }

    /** Called after new final blocks or a snapshot. Wakes the task at most once per run. */
    public void onBlocks(boolean haveTransactions) {
        if (haveTransactions) {
            hasNewTransactions = true;
        }
        if (isRecurring && !hasNewBlocks.getAndSet(true)) {
            task.wake();
        }
    }

    /** Prunes by a policy once, without pauses. The caller makes one request at a time. */
    public CompletableFuture<PruneResult> prune(Retention once) {
        Request request = new Request(once, new CompletableFuture<>());
        synchronized (this) {
            if (closeReason != null) {
                return CompletableFuture.failedFuture(closeReason);
            }
            requested = Optional.of(request);
        }
        task.retryNow();
        return request.result();
    }

    /** Stops the task and any compaction, and fails a pending request. Does not block. */
    public void close(RuntimeException reason) {
        Optional<Request> pending;
        synchronized (this) {
            closeReason = reason;
            pending = requested;
        }
        task.close();
        pending.ifPresent(request -> request.result().completeExceptionally(reason));
        compactor.ifPresent(StoreCompactor::cancel);
    }

    private synchronized Optional<Request> pendingRequest() {
        return requested.filter(request -> !request.result().isDone());
    }

    private CompletableFuture<Duration> round() {
        long start = runtime.nanoTime();
        try {
            Optional<Request> pending = pendingRequest();
            if (pending.isPresent() && serving.isEmpty()) {
                serve(pending.get());
            } else if (run == null && start - nextRunAt < 0) {
                return CompletableFuture.completedFuture(Duration.ofNanos(nextRunAt - start));
            } else if (run == null) {
                startBackgroundRun();
            }
            return run.isDeleting() ? delete(start) : CompletableFuture.completedFuture(compact(start));
        } catch (RuntimeException | Error e) {
            run = null;
            serving.ifPresent(request -> request.result().completeExceptionally(e));
            serving = Optional.empty();
            throw e;
        }
    }

    private void serve(Request request) {
        serving = Optional.of(request);
        pinnedSteps = 0;
        bytesBefore = store.sizeInBytes();
        run = new PruningRun(chain, store, request.retention(), Effort.FULL);
    }

    private void startBackgroundRun() {
        boolean isIdle = !hasNewTransactions && !retention.keepsAllBlocks();
        hasNewTransactions = false;
        hasNewBlocks.set(false);
        run = new PruningRun(chain, store, retention, isIdle ? Effort.IDLE : Effort.ROUTINE);
    }

    private CompletableFuture<Duration> delete(long start) {
        projectionPoll.ifPresent(Runnable::run);
        CompletableFuture<Duration> delay = new CompletableFuture<>();
        ledgerThread.execute(() -> {
            run.delete();
            delay.complete(pauseAfter(start));
        });
        return delay;
    }

    private Duration compact(long start) {
        Progress progress = run.compact();
        return switch (progress) {
            case MORE -> pauseAfter(start);
            case BUSY -> RETRY_DELAY;
            case PINNED -> serving.isEmpty() ? RUN_INTERVAL : awaitSnapshots();
            case DONE -> finish(BackgroundTask.UNTIL_WOKEN);
            case NO_SPACE -> finish(NO_SPACE_DELAY);
        };
    }

    private Duration pauseAfter(long start) {
        return serving.isPresent() ? Duration.ZERO : Duration.ofNanos(PAUSE_FACTOR * (runtime.nanoTime() - start));
    }

    /** The run continues in the background if the request stops waiting. */
    private Duration awaitSnapshots() {
        if (++pinnedSteps > MAX_PINNED_STEPS) {
            respond();
        }
        return RETRY_DELAY;
    }

    private Duration finish(Duration delayIfIdle) {
        if (run.deletedBlocks() > 0) {
            LOG.info(
                    "pruned {} blocks; blocks are retained from block {} on",
                    run.deletedBlocks(),
                    chain.pruningBoundary());
        }
        respond();
        boolean awaitsIdleRun = run.effort() != Effort.IDLE && !retention.keepsAllBlocks();
        boolean isLagging = projectionPoll.isPresent()
                && chain.consumers()
                        .isLagging(ConsumerCursors.PROJECTION, chain.head().height());
        boolean repeats =
                hasNewBlocks.get() || awaitsIdleRun || isLagging || run.isHeld() || run.effort() == Effort.FULL;
        run = null;
        nextRunAt = runtime.nanoTime() + RUN_INTERVAL.toNanos();
        return repeats ? RUN_INTERVAL : delayIfIdle;
    }

    private void respond() {
        if (serving.isPresent()) {
            serving.get().result().complete(run.result(bytesBefore, store.sizeInBytes()));
            serving = Optional.empty();
        }
    }
}
