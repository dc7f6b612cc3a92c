package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;

/**
 * Schedules a custodian's background tasks. A final block triggers the erasure task, which triggers its dependants. A heartbeat
 * triggers all tasks for time-based work. Each task has its own thread, so a slow application or peer cannot delay erasure.
 */
final class CustodianTaskScheduler {

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /**
     * Heartbeat interval on an idle ledger. Well below the lease duration, after which a transaction would have to renew the
     * lease.
     */
    private static final Duration IDLE_HEARTBEAT = Duration.ofSeconds(2);

    /** On an idle ledger or a non-custodian node, only one in this many heartbeats triggers the tasks. */
    private static final int IDLE_HEARTBEATS_PER_ROUND = 10;

    /** Orders within this interval are batched into one root key rotation and one confirmation. */
    private static final Duration ERASURE_INTERVAL = Duration.ofMillis(200);

    private static final Duration FETCH_INTERVAL = Duration.ofMillis(500);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMillis(900);

    /** A heartbeat fails while the node restarts, so this many consecutive failures are not reported. */
    private static final int TOLERATED_FAILURES = 2;

    private final CustodianContext context;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private final ErasureConfirmer confirmer;
    private final RetentionEnforcer enforcer;
    private final CustodianReconciler reconciler;
    private final ErasureExecutor executor;
    private final AttachmentRegistryScanner scanner;
    private final MirrorReplicator mirrorReplicator;
    private final RecurringTask mirrorTask;
    private final RecurringTask erasureTask;
    private final RecurringTask confirmationTask;
    private final RecurringTask fetchTask;
    private final List<RecurringTask> tasks;
    private final BackgroundTask heartbeats;
    private int idleHeartbeats; // on the timer

    CustodianTaskScheduler(
            CustodianContext context, CustodianOptions options, AttachmentCopier copier, UnreferencedDeposits unnamed) {
        this.context = context;
        this.replicator = new Replicator(context, copier);
        this.auditor = new CustodyAuditor(context, options.auditInterval());
        this.executor = new ErasureExecutor(context, copier::isInFlight, this::cancelWork);
        this.confirmer = new ErasureConfirmer(context, executor, options.onErased());
        this.enforcer = new RetentionEnforcer(context);
        this.scanner = new AttachmentRegistryScanner(context, unnamed, replicator, auditor);
        ExpiredDepositSweeper sweeper = new ExpiredDepositSweeper(context, unnamed);
        this.reconciler = new CustodianReconciler(context, options.holdsFor(), executor, scanner, sweeper, enforcer);
        this.mirrorReplicator =
                new MirrorReplicator(context, copier, unnamed, sweeper::startGracePeriod, options.auditInterval());

        CustodianRuntime runtime = context.runtime();
        this.erasureTask = new RecurringTask("erase", ERASURE_INTERVAL, runtime, this::erase);
        this.confirmationTask = new RecurringTask("confirm", ERASURE_INTERVAL, runtime, confirmer::round);
        this.fetchTask = new RecurringTask("fetch", FETCH_INTERVAL, runtime, this::fetch);
        RecurringTask expiring = new RecurringTask("expire", EXPIRY_INTERVAL, runtime, enforcer::round);
        this.mirrorTask = new RecurringTask("mirror", FETCH_INTERVAL, runtime, this::mirror);
        this.tasks = context.mirror().exists()
                ? List.of(confirmationTask, erasureTask, expiring, fetchTask, mirrorTask)
                : List.of(confirmationTask, erasureTask, expiring, fetchTask);
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(HEARTBEAT), "schedules the work on attachments")
                .withTolerance(failure -> TOLERATED_FAILURES)
                .withSanitizer(SafeText::thrown);
        this.heartbeats = BackgroundTask.builder(policy, this::scheduleHeartbeat, Runnable::run)
                .build(() -> {
                    heartbeat();
                    return HEARTBEAT;
                });
    }

    /** Starts the heartbeats, which continue until the runtime closes. */
    void start() {
        heartbeats.wake();
    }

    /** Extends the delay on an idle ledger. */
    private Scheduler.Scheduled scheduleHeartbeat(Duration delay, Runnable heartbeat) {
        boolean isIdle = context.runtime().isIdle();
        if (isIdle && isUninvited()) { // no lease to renew
            return context.runtime().scheduleRoutine(delay, heartbeat);
        }
        return context.runtime().schedule(isIdle ? IDLE_HEARTBEAT : delay, heartbeat);
    }

    private void heartbeat() {
        boolean isIdle = context.runtime().isIdle();
        long registrations = context.registry().lastDuties().totals().entries();
        context.limiter().observe(context.link().finalTransactions() - registrations); // an idle node can still deposit
        boolean isCurrent = context.lease().isCurrent(); // detects outages
        boolean mayRest = isUninvited() || (isIdle && isCurrent);
        boolean hasNothingToDo =
                mayRest && missingHere() == 0 && openOrders() == 0 && problems().isEmpty();
        if (hasNothingToDo && idleHeartbeats++ % IDLE_HEARTBEATS_PER_ROUND != 0) {
            return;
        }
        tasks.forEach(RecurringTask::wake);
    }

    private boolean isUninvited() {
        return context.registry().lastDuties().confirmed().isEmpty();
    }

    /** Called when new blocks are finalised. Never blocks. */
    void onFinalBlocks() {
        erasureTask.wake();
    }

    private CompletableFuture<Void> erase() throws IOException {
        return reconciler.run().thenAccept(hasLeftWork -> {
            confirmationTask.wake();
            fetchTask.wake();
            if (context.mirror().exists()) {
                mirrorTask.wake();
            }
            if (hasLeftWork) {
                erasureTask.wake();
            }
        });
    }

    private CompletableFuture<Void> fetch() {
        replicator.dispatch();
        auditor.dispatch();
        return IoFutures.done();
    }

    private CompletableFuture<Void> mirror() throws IOException {
        if (mirrorReplicator.round()) {
            mirrorTask.wake();
        }
        return IoFutures.done();
    }

    private void cancelWork(Hash erased) {
        replicator.remove(erased);
        auditor.remove(erased);
    }

    /** Returns the errors from the tasks' last rounds. */
    List<String> problems() {
        return tasks.stream().flatMap(task -> task.problem().stream()).toList();
    }

    /** Returns warnings about copies missing on this or other nodes, or no longer tracked by the ledger. */
    List<String> warnings() {
        return Stream.of(
                        heartbeats.warning().stream().toList(),
                        replicator.warnings(),
                        auditor.findings().warnings(),
                        reconciler.warnings(),
                        executor.warnings(),
                        scanner.warnings(),
                        context.mirror().warnings(),
                        enforcer.warnings())
                .flatMap(List::stream)
                .toList();
    }

    long missingHere() {
        return replicator.missing();
    }

    long missingElsewhere() {
        return auditor.findings().count();
    }

    long openOrders() {
        return confirmer.openOrders();
    }
}
