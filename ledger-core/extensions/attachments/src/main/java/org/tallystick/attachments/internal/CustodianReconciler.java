package org.tallystick.attachments.internal;

import static org.tallystick.attachments.internal.IoFutures.step;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasks;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.support.ThrottledLogger;

/**
 * Reconciles a node's files with the on-chain registry. Rounds do not overlap, and have these steps:
 *
 * <ol>
 * <li>Reset if the node's chain was replaced, and detect a ledger rollback.
 * <li>Execute the known erasure orders.
 * <li>After an outage, check in, execute the missed orders, and renew the lease.
 * <li>Read new entries.
 * <li>If the node is current, erase expired and withdrawn deposits, and report new files to the ledger.
 * </ol>
 */
final class CustodianReconciler {

    private static final ThrottledLogger LOG = ThrottledLogger.of(CustodianReconciler.class);

    /**
     * Interval between checks of the volume, the vault and the node's organisation. Under a second, so that every heartbeat
     * triggers one.
     */
    private static final Duration REVIEW_INTERVAL = Duration.ofMillis(900);

    private final AttachmentLink link;
    private final CustodianRuntime runtime;
    private final AttachmentRegistryClient registry;
    private final CustodianLease lease;
    private final SealedFiles files;
    private final Set<String> consents;
    private final ErasureExecutor executor;
    private final AttachmentRegistryScanner scanner;
    private final ExpiredDepositSweeper sweeper;
    private final RetentionEnforcer enforcer;
    private final CheckInSchedule checkIns;
    private List<String> holdsFor = List.of();
    private boolean hasComparedMarks;
    private volatile int orphans; // files stored while the node is not assigned to any data class
    private long reviewedAt; // in nanoseconds

    /** {@code consents} lists the other organisations that the operator allows the node to store for. */
    CustodianReconciler(
            CustodianContext parts,
            Set<String> consents,
            ErasureExecutor executor,
            AttachmentRegistryScanner scanner,
            ExpiredDepositSweeper sweeper,
            RetentionEnforcer enforcer) {
        this.link = parts.link();
        this.runtime = parts.runtime();
        this.registry = parts.registry();
        this.lease = parts.lease();
        this.files = parts.files();
        this.consents = consents;
        this.executor = executor;
        this.scanner = scanner;
        this.sweeper = sweeper;
        this.enforcer = enforcer;
        this.checkIns = new CheckInSchedule(parts.store(), registry, runtime::nanoTime);
        this.reviewedAt = runtime.nanoTime() - REVIEW_INTERVAL.toNanos();
    }

    /** Completes with true if work remains that should not wait for the next block. */
    CompletableFuture<Boolean> run() throws IOException {
        if (!executor.progress().history().isIntact()) {
            reset();
        }
        long outage = lease.lastOutage();
        CustodianTasks duties = registry.duties();
        boolean isInvited = duties.confirmed().isPresent();
        boolean isRunning = link.isRunning();
        detectRollback(duties, isRunning);
        if (isInvited && runtime.nanoTime() - reviewedAt >= REVIEW_INTERVAL.toNanos()) {
            review();
        }
        boolean hasErasedAll = executor.executeUpTo(duties.totals().turns());
        boolean mustCheckIn = !lease.hasCaughtUp(outage) || !holdsFor.equals(duties.holdsFor());
        CompletableFuture<Void> checkedIn = isInvited && mustCheckIn && isRunning ? checkIn(outage) : IoFutures.done();
        return checkedIn
                .thenCompose(step(done -> followEntries()))
                .thenApply(done -> !hasErasedAll || scanner.hasMoreToRead(duties));
    }

    private void reset() {
        LOG.warn(
                "the ledger no longer has a block that the attachments relied on; all orders and entries are read again");
        lease.recordOutage();
        executor.reset();
        scanner.reset();
        sweeper.reset();
        hasComparedMarks = false;
    }

    /**
     * A rolled-back ledger lacks the store's last mark. This counts once per start and per replaced chain; otherwise a leader
     * that delays check-ins could prevent expired deposits from being erased.
     */
    private void detectRollback(CustodianTasks duties, boolean isRunning) throws IOException {
        boolean isInvited = duties.confirmed().isPresent();
        if (isRunning && isInvited && !hasComparedMarks) {
            StoreLabel label = files.label();
            if (!label.lossDeclared() && !label.mark().equals(duties.store())) {
                sweeper.startGracePeriod();
            }
            // Stopping during a check-in leaves the ledger one generation behind.
            boolean hasLostCheckIns = label.mark().generation() > duties.store().generation() + 1;
            if (hasLostCheckIns) {
                enforcer.startGracePeriod();
            }
            hasComparedMarks = true;
        }
        orphans = isRunning && !isInvited ? files.all().size() : 0;
    }

    /**
     * Reports files that no receipt would cover. If no class lists the node, its files are retained, because its block store
     * may only be unmounted. Thread-safe.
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

    /** Detects a missing volume or vault, and changes to the organisations that the node stores for. */
    private void review() throws IOException {
        files.requirePresent();
        Set<String> names = new TreeSet<>(consents);
        registry.ownOrganisation().ifPresent(names::add);
        holdsFor = List.copyOf(names);
        files.reserveFor(names.contains(AttachmentRecords.EVERY_ORGANISATION) ? registry.organisations() : names);
        reviewedAt = runtime.nanoTime();
    }

    /** Once a new transaction is final on this node, so is every order that took effect before it was sent. */
    private CompletableFuture<Void> checkIn(long outage) throws IOException {
        review();
        // Applies even without local files: this node's Expire would erase those of all other custodians.
        boolean hasHeldBefore = !files.all().isEmpty() || !registry.recorded().equals(StoreMark.NONE);
        return checkIns.checkInNow(holdsFor).thenCompose(step(accepted -> {
            // Not earlier, or restarting a restored ledger that does not accept calls yet would silently end the grace
            // period.
            if (link.markFirstUse() && hasHeldBefore) {
                enforcer.startGracePeriod();
            }
            if (executor.executeUpTo(registry.duties().totals().turns())) {
                lease.renew(outage);
            }
            return IoFutures.done();
        }));
    }

    private CompletableFuture<Void> followEntries() throws IOException {
        CustodianTasks duties = registry.duties();
        scanner.scan(duties);
        if (!executor.progress().history().isIntact() || !lease.isCurrent()) {
            return IoFutures.done();
        }
        CompletableFuture<Void> swept = scanner.hasReadAll(duties) ? sweeper.sweep() : IoFutures.done();
        return swept.thenCompose(step(done -> checkIns.afterNewFiles(holdsFor)));
    }
}
