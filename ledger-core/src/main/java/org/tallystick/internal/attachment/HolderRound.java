package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentsContract;

/**
 * Brings a node's files into line with the register. One round at a time, in these steps:
 *
 * <ol>
 *   <li>It starts over if the node's chain has been replaced, and notices a ledger that has been set back.
 *   <li>It carries out the orders that the node knows.
 *   <li>After an absence it checks in, carries out the orders that it has missed, and renews the lease.
 *   <li>It reads new entries.
 *   <li>If the node is current, it erases lapsed and withdrawn deposits and tells the ledger of new files.
 * </ol>
 */
final class HolderRound {

    private static final Logger LOG = LoggerFactory.getLogger(HolderRound.class);

    /** Between two looks at volume and vault, and at the node's organisation. Below a second, so that each heartbeat has one. */
    private static final Duration REVIEW_INTERVAL = Duration.ofMillis(900);

    private final AttachmentLink link;
    private final HolderRuntime runtime;
    private final RegisterClient register;
    private final HolderLease lease;
    private final SealedFiles files;
    private final Set<String> consents;
    private final ErasureExecutor executor;
    private final RegisterScanner scanner;
    private final LapsedDepositSweeper sweeper;
    private final RetentionEnforcer enforcer;
    private final CheckInSchedule checkIns;
    private List<String> holdsFor = List.of();
    private boolean hasComparedMarks;
    private volatile int orphans; // the node's files, while no class names it
    private long reviewedAt; // in nanoseconds

    /** {@code consents} are the organisations for which the operator lets the node hold, beside its own. */
    HolderRound(
            HolderParts parts,
            Set<String> consents,
            ErasureExecutor executor,
            RegisterScanner scanner,
            LapsedDepositSweeper sweeper,
            RetentionEnforcer enforcer) {
        this.link = parts.link();
        this.runtime = parts.runtime();
        this.register = parts.register();
        this.lease = parts.lease();
        this.files = parts.files();
        this.consents = consents;
        this.executor = executor;
        this.scanner = scanner;
        this.sweeper = sweeper;
        this.enforcer = enforcer;
        this.checkIns = new CheckInSchedule(parts.store(), register, runtime::nanoTime);
        this.reviewedAt = runtime.nanoTime() - REVIEW_INTERVAL.toNanos();
    }

    /** Completes with whether the round has left work that should not wait for the next block. */
    CompletableFuture<Boolean> run() throws IOException {
        if (!executor.progress().history().holds()) {
            startOver();
        }
        long absence = lease.lastAbsence();
        Duties duties = register.duties();
        boolean isInvited = duties.confirmed().isPresent();
        boolean isRunning = link.isRunning();
        noticeSetback(duties, isRunning);
        if (isInvited && runtime.nanoTime() - reviewedAt >= REVIEW_INTERVAL.toNanos()) {
            review();
        }
        boolean hasErasedAll = executor.carryOutUpTo(duties.totals().turns());
        boolean mustCheckIn = !lease.hasMadeUp(absence) || !holdsFor.equals(duties.holdsFor());
        CompletableFuture<Void> checkedIn = isInvited && mustCheckIn && isRunning ? checkIn(absence) : Steps.done();
        return checkedIn
                .thenCompose(step(done -> followEntries()))
                .thenApply(done -> !hasErasedAll || scanner.hasMoreToRead(duties));
    }

    private void startOver() {
        LOG.warn(
                "the ledger no longer has a block that the attachments relied on; all orders and entries are read again");
        lease.noteAbsence();
        executor.startOver();
        scanner.startOver();
        sweeper.startOver();
        hasComparedMarks = false;
    }

    /**
     * A ledger that has been set back lacks the store's last mark. That counts once for each start and each replaced chain, or a
     * leader that holds up check-ins could keep lapsed deposits from being erased.
     */
    private void noticeSetback(Duties duties, boolean isRunning) throws IOException {
        boolean isInvited = duties.confirmed().isPresent();
        if (isRunning && isInvited && !hasComparedMarks) {
            StoreLabel label = files.label();
            if (!label.lossDeclared() && !label.mark().equals(duties.store())) {
                sweeper.reprieve();
            }
            // A stop during a check-in leaves the ledger one generation behind.
            boolean hasLostCheckIns = label.mark().generation() > duties.store().generation() + 1;
            if (hasLostCheckIns) {
                enforcer.reprieve();
            }
            hasComparedMarks = true;
        }
        orphans = isRunning && !isInvited ? files.all().size() : 0;
    }

    /**
     * Files that no receipt would cover. Those of a node that no class names are not destroyed, since its store of blocks may only
     * be absent. For any thread.
     */
    List<String> warnings() {
        int count = orphans;
        if (count == 0) {
            return sweeper.warnings();
        }
        return List.of("No class on the ledger names this node, but it has " + count + " attachments. Put back its"
                + " store of blocks, or restore a later backup. Otherwise name it in SetClass again, and it destroys"
                + " those that the ledger has lost.");
    }

    /** Notices a volume or vault that has gone, and a change of the organisations that the node holds for. */
    private void review() throws IOException {
        files.requirePresent();
        Set<String> names = new TreeSet<>(consents);
        register.ownOrganisation().ifPresent(names::add);
        holdsFor = List.copyOf(names);
        files.shareAmong(names.contains(AttachmentsContract.EVERY_ORGANISATION) ? register.organisations() : names);
        reviewedAt = runtime.nanoTime();
    }

    /** Once a new transaction is final at this node, so is every order that came into force before it was sent. */
    private CompletableFuture<Void> checkIn(long absence) throws IOException {
        review();
        // Also without files: this node's Expire would erase those of all other holders.
        boolean hasHeldBefore = !files.all().isEmpty() || !register.recorded().equals(StoreMark.NONE);
        return checkIns.now(holdsFor).thenCompose(step(accepted -> {
            // Only now, or a restart of a restored ledger that takes no calls yet would end the wait unseen.
            if (link.markFirstUse() && hasHeldBefore) {
                enforcer.reprieve();
            }
            if (executor.carryOutUpTo(register.duties().totals().turns())) {
                lease.renew(absence);
            }
            return Steps.done();
        }));
    }

    private CompletableFuture<Void> followEntries() throws IOException {
        Duties duties = register.duties();
        scanner.scan(duties);
        if (!executor.progress().history().holds() || !lease.isCurrent()) {
            return Steps.done();
        }
        CompletableFuture<Void> swept = scanner.hasReadAll(duties) ? sweeper.sweep() : Steps.done();
        return swept.thenCompose(step(done -> checkIns.afterNewFiles(holdsFor)));
    }
}
