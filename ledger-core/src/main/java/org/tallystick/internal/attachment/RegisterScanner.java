package org.tallystick.internal.attachment;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;

/**
 * Compares the register, the ledger's numbered list of attachments, with this node's files.
 *
 * <p>An attachment with an entry leaves {@link UnnamedDeposits}. If this node holds its data class and it has no erasure
 * order, it goes to the {@link Replicator} when its file is missing or damaged, or else, in an audit, to the
 * {@link CustodyAuditor}.
 *
 * <p>Each new entry is read once. A {@link Pass} reads the old entries again: for each audit, and when the node may have
 * become a holder of more of them. Each {@link HolderRound} calls {@link #scan}, which reads a bounded number of pages.
 * Not thread-safe; rounds do not overlap.
 */
final class RegisterScanner {

    /** Bounds a round, so that the next erasure need not wait for a whole pass. */
    private static final int MAX_PAGES_PER_READ = 50;

    /**
     * After a pass, a change of holders starts the next one only after this many times its reading time. So an organisation that
     * keeps changing its holders cannot keep the node reading.
     */
    private static final int REST_FACTOR = 9;

    /** A further pass over the entries that have been read. */
    private static final class Pass {
        final boolean isAudit;
        long nextEntry;

        Pass(boolean isAudit) {
            this.isAudit = isAudit;
        }
    }

    private final HolderRuntime runtime;
    private final RegisterClient register;
    private final SealedFiles files;
    private final UnnamedDeposits unnamed;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private long entriesRead;
    private Optional<Pass> pass = Optional.empty();
    private long revisionsSeen; // of the node's duties, when the last pass began
    private long passNanos; // that the last pass has spent reading
    private long passReadAt;

    RegisterScanner(HolderParts parts, UnnamedDeposits unnamed, Replicator replicator, CustodyAuditor auditor) {
        this.runtime = parts.runtime();
        this.register = parts.register();
        this.files = parts.files();
        this.unnamed = unnamed;
        this.replicator = replicator;
        this.auditor = auditor;
        this.passReadAt = runtime.nanoTime();
    }

    /** Drops all that followed from the entries, as the node's chain has been replaced. */
    void startOver() {
        entriesRead = 0;
        pass = Optional.empty();
        passNanos = 0;
        unnamed.addAllFiles();
        replicator.forgetAll();
        auditor.forgetAll();
    }

    boolean hasReadAll(Duties duties) {
        return entriesRead >= duties.totals().entries();
    }

    /** Whether another round would read more. */
    boolean hasMoreToRead(Duties duties) {
        return isInvitedToHold(duties) && (pass.isPresent() || !hasReadAll(duties));
    }

    /** Reads new entries, and continues the pass. Does nothing until a data class has listed this node as a holder. */
    void scan(Duties duties) {
        if (!isInvitedToHold(duties)) {
            return;
        }
        if (pass.isEmpty()) {
            beginPassIfDue(duties.revisions());
        }
        entriesRead = read(entriesRead, duties.totals().entries(), false);
        pass.ifPresent(this::continuePass);
    }

    private static boolean isInvitedToHold(Duties duties) {
        return duties.confirmed().isPresent();
    }

    private void beginPassIfDue(long revisions) {
        if (entriesRead == 0) { // the first reading is still to come, and will see these revisions
            revisionsSeen = revisions;
            return;
        }
        boolean isAudit = auditor.beginsAudit();
        boolean hasRested = runtime.nanoTime() - passReadAt >= REST_FACTOR * passNanos;
        if (isAudit || (hasRested && revisions != revisionsSeen)) {
            pass = Optional.of(new Pass(isAudit));
            revisionsSeen = revisions;
            passNanos = 0;
        }
    }

    private void continuePass(Pass current) {
        long began = runtime.nanoTime();
        current.nextEntry = read(current.nextEntry, entriesRead, current.isAudit);
        passReadAt = runtime.nanoTime();
        passNanos += passReadAt - began;
        if (current.nextEntry >= entriesRead) {
            pass = Optional.empty();
        }
    }

    /** Reads whole pages from one entry towards an end, and returns the number of the next entry. */
    private long read(long first, long end, boolean isAudit) {
        long next = first;
        Map<DataClass, Boolean> heldClasses = new HashMap<>();
        for (int page = 0; page < MAX_PAGES_PER_READ && next < end; page++) {
            for (Registration entry : register.entriesFrom(next)) {
                unnamed.remove(entry.commitment());
                boolean isHeld = heldClasses.computeIfAbsent(entry.terms().dataClass(), this::holds);
                if (isHeld && entry.erasure().isEmpty()) {
                    replicateOrAudit(entry, isAudit);
                }
                next++;
            }
        }
        return next;
    }

    private boolean holds(DataClass dataClass) {
        return register.rules(dataClass).isHeldBy(register.self());
    }

    private void replicateOrAudit(Registration entry, boolean isAudit) {
        if (!files.hasSound(entry.commitment())) {
            replicator.lacks(entry);
        } else if (isAudit) {
            auditor.include(entry);
        }
    }
}
