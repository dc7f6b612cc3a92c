package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.model.Hash;

/**
 * Starts what a node does automatically. A final block wakes the erasure, and the erasure wakes what follows from it. A heartbeat
 * wakes all duties, for what depends on time alone. Each duty has its own thread, so a slow host or peer delays no erasure.
 */
final class HolderDuties {

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /** On an idle ledger. Well below the term of the lease, which a transaction would have to renew. */
    private static final Duration IDLE_HEARTBEAT = Duration.ofSeconds(2);

    /** On an idle ledger, and on a node that is no holder, one in this many heartbeats wakes the duties. */
    private static final int QUIET_BEATS_A_ROUND = 10;

    /** Orders within this time share one replacement of the root key, and one confirmation. */
    private static final Duration ERASURE_PAUSE = Duration.ofMillis(200);

    private static final Duration FETCH_PAUSE = Duration.ofMillis(500);
    private static final Duration EXPIRY_PAUSE = Duration.ofMillis(900);

    private final HolderParts parts;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private final ErasureConfirmer confirmer;
    private final RetentionEnforcer enforcer;
    private final HolderRound round;
    private final RecurringTask erasing;
    private final RecurringTask confirming;
    private final RecurringTask fetching;
    private final List<RecurringTask> tasks;
    private int quietBeats; // on the timer

    HolderDuties(HolderParts parts, HolderOptions options, AttachmentCopier copier, UnnamedDeposits unnamed) {
        this.parts = parts;
        this.replicator = new Replicator(parts, copier);
        this.auditor = new CustodyAuditor(parts, options.auditInterval());
        ErasureExecutor executor = new ErasureExecutor(parts, copier::isArriving, this::forget);
        this.confirmer = new ErasureConfirmer(parts, executor, options.onErased());
        this.enforcer = new RetentionEnforcer(parts);
        this.round = new HolderRound(
                parts,
                options.holdsFor(),
                executor,
                new RegisterScanner(parts, unnamed, replicator, auditor),
                new LapsedDepositSweeper(parts.link(), parts.runtime(), parts.register(), parts.files(), unnamed),
                enforcer);

        HolderRuntime runtime = parts.runtime();
        this.erasing = new RecurringTask("erase", ERASURE_PAUSE, runtime, this::erase);
        this.confirming = new RecurringTask("confirm", ERASURE_PAUSE, runtime, confirmer::round);
        this.fetching = new RecurringTask("fetch", FETCH_PAUSE, runtime, this::fetch);
        RecurringTask expiring = new RecurringTask("expire", EXPIRY_PAUSE, runtime, enforcer::round);
        this.tasks = List.of(confirming, erasing, expiring, fetching);
    }

    /** Runs the first heartbeat; they go on until the runtime closes. */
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
        long registrations = parts.register().lastDuties().totals().entries();
        parts.limiter().observe(parts.link().finalTransactions() - registrations); // a node that rests still deposits
        boolean isCurrent = parts.lease().isCurrent(); // notices absences
        boolean mayRest = isUninvited() || (isIdle && isCurrent);
        boolean hasNothingToDo =
                mayRest && missingHere() == 0 && openOrders() == 0 && problems().isEmpty();
        if (hasNothingToDo && quietBeats++ % QUIET_BEATS_A_ROUND != 0) {
            return;
        }
        tasks.forEach(RecurringTask::wake);
    }

    private boolean isUninvited() {
        return parts.register().lastDuties().confirmed().isEmpty();
    }

    /** The node has new final blocks. Never blocks. */
    void onFinalBlocks() {
        erasing.wake();
    }

    private CompletableFuture<Void> erase() throws IOException {
        return round.run().thenAccept(hasLeftWork -> {
            confirming.wake();
            fetching.wake();
            if (hasLeftWork) {
                erasing.wake();
            }
        });
    }

    private CompletableFuture<Void> fetch() {
        replicator.dispatch();
        auditor.dispatch();
        return Steps.done();
    }

    private void forget(Hash erased) {
        replicator.forget(erased);
        auditor.forget(erased);
    }

    /** Why duties have failed in their last round. */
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
