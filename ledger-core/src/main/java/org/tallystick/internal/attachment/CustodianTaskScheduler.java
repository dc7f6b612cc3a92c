package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.model.Hash;

/**
 * Schedules a custodian's background tasks. A final block triggers the erasure task, which triggers its dependants. A heartbeat
 * triggers all tasks for time-based work. Each task has its own thread, so a slow application or peer cannot delay erasure.
 */
final class CustodianTaskScheduler {

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /** On an idle ledger. Well below the term of the lease, which a transaction would have to renew. */
    private static final Duration IDLE_HEARTBEAT = Duration.ofSeconds(2);

    /** On an idle ledger or a non-custodian node, only one in this many heartbeats triggers the tasks. */
    private static final int IDLE_HEARTBEATS_PER_ROUND = 10;

    /** Orders within this interval are batched into one root key rotation and one confirmation. */
    private static final Duration ERASURE_INTERVAL = Duration.ofMillis(200);

    private static final Duration FETCH_INTERVAL = Duration.ofMillis(500);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMillis(900);

    private final CustodianContext parts;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private final ErasureConfirmer confirmer;
    private final RetentionEnforcer enforcer;
    private final CustodianReconciler round;
    private final RecurringTask erasureTask;
    private final RecurringTask confirmationTask;
    private final RecurringTask fetchTask;
    private final List<RecurringTask> tasks;
    private int idleHeartbeats; // on the timer

    CustodianTaskScheduler(CustodianContext parts, CustodianOptions options, AttachmentCopier copier, UnreferencedDeposits unnamed) {
        this.parts = parts;
        this.replicator = new Replicator(parts, copier);
        this.auditor = new CustodyAuditor(parts, options.auditInterval());
        ErasureExecutor executor = new ErasureExecutor(parts, copier::isInFlight, this::cancelWork);
        this.confirmer = new ErasureConfirmer(parts, executor, options.onErased());
        this.enforcer = new RetentionEnforcer(parts);
        this.round = new CustodianReconciler(
                parts,
                options.holdsFor(),
                executor,
                new AttachmentRegistryScanner(parts, unnamed, replicator, auditor),
                new ExpiredDepositSweeper(parts.link(), parts.runtime(), parts.registry(), parts.files(), unnamed),
                enforcer);

        CustodianRuntime runtime = parts.runtime();
        this.erasureTask = new RecurringTask("erase", ERASURE_INTERVAL, runtime, this::erase);
        this.confirmationTask = new RecurringTask("confirm", ERASURE_INTERVAL, runtime, confirmer::round);
        this.fetchTask = new RecurringTask("fetch", FETCH_INTERVAL, runtime, this::fetch);
        RecurringTask expiring = new RecurringTask("expire", EXPIRY_INTERVAL, runtime, enforcer::round);
        this.tasks = List.of(confirmationTask, erasureTask, expiring, fetchTask);
    }

    /** Starts the heartbeats, which continue until the runtime closes. */
    void start() {
        heartbeat();
    }

    private void heartbeat() {
        boolean isIdle = parts.runtime().isIdle();
        if (isIdle && isUninvited()) { // it has no lease to keep
            parts.runtime().scheduleRoutine(HEARTBEAT, this::heartbeat);
        } else {
            parts.runtime().schedule(isIdle ? IDLE_HEARTBEAT : HEARTBEAT, this::heartbeat);
        }
        long registrations = parts.registry().lastDuties().totals().entries();
        parts.limiter().observe(parts.link().finalTransactions() - registrations); // an idle node can still deposit
        boolean isCurrent = parts.lease().isCurrent(); // detects outages
        boolean mayRest = isUninvited() || (isIdle && isCurrent);
        boolean hasNothingToDo =
                mayRest && missingHere() == 0 && openOrders() == 0 && problems().isEmpty();
        if (hasNothingToDo && idleHeartbeats++ % IDLE_HEARTBEATS_PER_ROUND != 0) {
            return;
        }
        tasks.forEach(RecurringTask::wake);
    }

    private boolean isUninvited() {
        return parts.registry().lastDuties().confirmed().isEmpty();
    }

    /** The node has new final blocks. Never blocks. */
    void onFinalBlocks() {
        erasureTask.wake();
    }

    private CompletableFuture<Void> erase() throws IOException {
        return round.run().thenAccept(hasLeftWork -> {
            confirmationTask.wake();
            fetchTask.wake();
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

    private void cancelWork(Hash erased) {
        replicator.remove(erased);
        auditor.remove(erased);
    }

    /** Returns the errors from the tasks' last rounds. */
    List<String> problems() {
        return tasks.stream().flatMap(task -> task.problem().stream()).toList();
    }

    /** Copies that are missing here or elsewhere, or that the ledger has lost track of. */
    List<String> warnings() {
        return Stream.of(replicator.warnings(), auditor.findings().warnings(), round.warnings(), enforcer.warnings())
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
