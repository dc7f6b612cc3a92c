package org.tallystick.internal.attachment;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;

/**
 * Reads the register's entries, and finds what has been named, what this node lacks, and what it must audit. It reads each new
 * entry once. A further pass from the first entry follows when the node has gained a class, and for each audit. One round at a time.
 */
final class RegisterScanner {

    /** Bounds a round, so that the next erasure need not wait for a whole pass. */
    private static final int PAGES_A_ROUND = 50;

    /** A controller can revise its holders without end, so passes for that rest this many times as long as they have read. */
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
        return duties.confirmed().isPresent() && (pass.isPresent() || !hasReadAll(duties));
    }

    /** Reads nothing at a node that no class has named. */
    void scan(Duties duties) {
        if (duties.confirmed().isEmpty()) {
            return;
        }
        if (pass.isEmpty()) {
            beginPassIfDue(duties.revisions());
        }
        entriesRead = read(entriesRead, duties.totals().entries(), false);
        pass.ifPresent(this::continuePass);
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
        for (int page = 0; page < PAGES_A_ROUND && next < end; page++) {
            for (Registration entry : register.entriesFrom(next)) {
                unnamed.remove(entry.commitment());
                boolean isHeld = heldClasses.computeIfAbsent(entry.terms().dataClass(), this::holds);
                if (isHeld && entry.erasure().isEmpty()) {
                    assign(entry, isAudit);
                }
                next++;
            }
        }
        return next;
    }

    private boolean holds(DataClass dataClass) {
        return register.rules(dataClass).isHeldBy(register.self());
    }

    private void assign(Registration entry, boolean isAudit) {
        if (!files.hasSound(entry.commitment())) {
            replicator.lacks(entry);
        } else if (isAudit) {
            auditor.include(entry);
        }
    }
}
