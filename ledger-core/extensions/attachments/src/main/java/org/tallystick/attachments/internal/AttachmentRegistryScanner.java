package org.tallystick.attachments.internal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasks;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;

/**
 * Compares the on-chain attachment registry with this node's files.
 *
 * <p>A registered attachment is removed from {@link UnreferencedDeposits}. If this node is a custodian of its class and there
 * is no erasure order, it is passed to the {@link Replicator} when its file is missing or corrupt, or else, during an audit, to
 * the {@link CustodyAuditor}.
 *
 * <p>Each new entry is read once. A {@link Pass} rescans old entries for each audit, and when the node may have become a
 * custodian of more of them. Each {@link CustodianReconciler} round calls {@link #scan}, which reads a bounded number of pages.
 * Not thread-safe; rounds do not overlap.
 */
final class AttachmentRegistryScanner {

    /** Limits the work per round, so that a full scan does not delay the next erasure. */
    private static final int MAX_PAGES_PER_READ = 50;

    /**
     * Cooldown before a custodian change triggers another pass, as a multiple of the last pass's read time. It stops an
     * organisation from keeping the node busy with constant changes.
     */
    private static final int COOLDOWN_FACTOR = 9;

    /** A rescan of the entries already read. */
    private static final class Pass {
        final boolean isAudit;
        long nextEntry;

        Pass(boolean isAudit) {
            this.isAudit = isAudit;
        }
    }

    private final CustodianRuntime runtime;
    private final AttachmentRegistryClient registry;
    private final SealedFiles files;
    private final UnreferencedDeposits unreferenced;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private final SoleCopies soleCopies;
    private long entriesRead;
    private Optional<Pass> pass = Optional.empty();
    private long revisionsSeen; // the revision count in Duties when the last pass started
    private long passNanos; // time the last pass spent reading
    private long passReadAt;

    AttachmentRegistryScanner(
            CustodianContext parts, UnreferencedDeposits unreferenced, Replicator replicator, CustodyAuditor auditor) {
        this.runtime = parts.runtime();
        this.registry = parts.registry();
        this.files = parts.files();
        this.unreferenced = unreferenced;
        this.replicator = replicator;
        this.auditor = auditor;
        this.soleCopies = new SoleCopies(parts);
        this.passReadAt = runtime.nanoTime();
    }

    /** Discards all state derived from the entries, after the node's chain has been replaced. */
    void reset() {
        entriesRead = 0;
        pass = Optional.empty();
        passNanos = 0;
        unreferenced.addAllFiles();
        replicator.clear();
        auditor.clear();
        soleCopies.clear();
    }

    /** Thread-safe. */
    List<String> warnings() {
        return soleCopies.warnings();
    }

    boolean hasReadAll(CustodianTasks duties) {
        return entriesRead >= duties.totals().entries();
    }

    /** Whether another round would read more. */
    boolean hasMoreToRead(CustodianTasks duties) {
        return isInvitedToHold(duties) && (pass.isPresent() || !hasReadAll(duties));
    }

    /** Reads new entries and continues the pass. Does nothing until a class has listed this node as a custodian. */
    void scan(CustodianTasks duties) {
        if (!isInvitedToHold(duties)) {
            return;
        }
        if (pass.isEmpty()) {
            startPassIfDue(duties.revisions());
        }
        entriesRead = read(entriesRead, duties.totals().entries(), false);
        pass.ifPresent(this::continuePass);
        soleCopies.review();
    }

    private static boolean isInvitedToHold(CustodianTasks duties) {
        return duties.confirmed().isPresent();
    }

    private void startPassIfDue(long revisions) {
        if (entriesRead == 0) { // the initial scan is still pending and will see these revisions
            revisionsSeen = revisions;
            return;
        }
        boolean isAudit = auditor.tryStartAudit();
        boolean hasRested = runtime.nanoTime() - passReadAt >= COOLDOWN_FACTOR * passNanos;
        if (isAudit || (hasRested && revisions != revisionsSeen)) {
            pass = Optional.of(new Pass(isAudit));
            revisionsSeen = revisions;
            passNanos = 0;
        }
    }

    private void continuePass(Pass current) {
        long startNanos = runtime.nanoTime();
        current.nextEntry = read(current.nextEntry, entriesRead, current.isAudit);
        passReadAt = runtime.nanoTime();
        passNanos += passReadAt - startNanos;
        if (current.nextEntry >= entriesRead) {
            pass = Optional.empty();
        }
    }

    /** Reads full pages from {@code first} towards {@code end}, and returns the next entry number. */
    private long read(long first, long end, boolean isAudit) {
        long next = first;
        Map<DataClass, Boolean> heldClasses = new HashMap<>();
        Set<DataClass> stored = new HashSet<>();
        for (int page = 0; page < MAX_PAGES_PER_READ && next < end; page++) {
            for (Registration entry : registry.entriesFrom(next)) {
                unreferenced.remove(entry.commitment());
                boolean isHeld = heldClasses.computeIfAbsent(entry.terms().dataClass(), this::isCustodianOf);
                if (isHeld && entry.erasure().isEmpty()) {
                    replicateOrAudit(entry, isAudit);
                    if (files.hasIntact(entry.commitment())
                            && stored.add(entry.terms().dataClass())) {
                        soleCopies.add(entry.terms().dataClass());
                    }
                }
                next++;
            }
        }
        return next;
    }

    private boolean isCustodianOf(DataClass dataClass) {
        return registry.rules(dataClass).isHeldBy(registry.self());
    }

    private void replicateOrAudit(Registration entry, boolean isAudit) {
        if (!files.hasIntact(entry.commitment())) {
            replicator.addMissing(entry);
        } else if (isAudit) {
            auditor.include(entry);
        }
    }
}
