package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.AttachmentLink;

/**
 * Executes erasure orders in activation order. Each start rechecks all orders or all files, because files may have been
 * restored. Only one thread erases at a time; any thread may read the progress.
 */
final class ErasureExecutor {

    /**
     * The node's erasure progress.
     *
     * @param history the chain that the sequence number refers to; replaced on reset
     * @param turn no local key can decrypt an attachment of this or any earlier order
     */
    record Progress(ChainRollbackDetector history, long turn) {}

    private final AttachmentLink link;
    private final AttachmentRegistryClient registry;
    private final SealedFiles files;
    private final Predicate<Hash> isInFlight;
    private final Consumer<Hash> cancelWork;
    private final CustodianClock clock;
    private final ErasureDeadlines deadlines;
    private final DeferredErasures deferred;
    private volatile Progress progress;
    private long readTurn; // the files of the orders up to this one are erased or deferred
    private boolean hasStarted;

    /**
     * Creates an executor with no progress.
     *
     * @param isInFlight whether an attachment is being copied to this node
     * @param cancelWork cancels other work for an attachment that an order names
     */
    ErasureExecutor(CustodianContext parts, Predicate<Hash> isInFlight, Consumer<Hash> cancelWork) {
        this.link = parts.link();
        this.registry = parts.registry();
        this.files = parts.files();
        this.clock = parts.clock();
        this.deadlines = new ErasureDeadlines(parts);
        this.deferred = new DeferredErasures(parts.store().declaredLosses());
        this.isInFlight = isInFlight;
        this.cancelWork = cancelWork;
        this.progress = new Progress(new ChainRollbackDetector(link), 0);
    }

    Progress progress() {
        return progress;
    }

    /** Thread-safe. */
    List<String> warnings() {
        return deferred.warnings();
    }

    /** Restarts from the first order of the node's current chain. */
    void reset() {
        readTurn = 0;
        deferred.clear();
        progress = new Progress(new ChainRollbackDetector(link), 0);
    }

    /**
     * Executes the orders up to a sequence number. An order is complete only when none of its attachments is in flight, because
     * that copy would outlive the erasure.
     *
     * @return whether all these orders have been executed, apart from files that wait for their {@link ErasureDeadlines}
     */
    boolean executeUpTo(long lastTurn) throws IOException {
        if (!hasStarted && files.all().size() < lastTurn && deadlines.areAllDue()) {
            eraseByEntries(lastTurn);
        }
        hasStarted = true;
        long carriedOut = readTurn;
        boolean waitsForCopy = false;
        for (long turn = readTurn + 1; turn <= lastTurn; turn++) {
            ErasureOrder order = registry.order(turn);
            List<Hash> named = order.commitments();
            // Check in-flight transfers before stored files, so that a transfer finishing in between is not missed.
            waitsForCopy |= named.stream().anyMatch(isInFlight);
            named.stream()
                    .filter(files.all()::contains)
                    .forEach(held -> deferred.add(held, order, deadlines.deadline(order, held)));
            named.forEach(cancelWork);
            if (!waitsForCopy) {
                carriedOut = turn;
            }
        }
        eraseDue();
        readTurn = carriedOut;
        progress = new Progress(progress.history(), Math.min(carriedOut, deferred.lastCompleteTurn()));
        return !waitsForCopy;
    }

    private void eraseDue() throws IOException {
        if (deferred.isEmpty()) {
            files.erase(List.of()); // destroys the keys of failed writes
            return;
        }
        Instant now = clock.elapsed();
        List<Hash> due = deferred.dueAt(now);
        files.erase(due);
        deferred.remove(due, now);
    }

    /**
     * Looks up each local file's entry, so that millions of other organisations' orders cannot delay startup. Only valid before
     * the node first becomes current, when no transfer or other work is pending.
     */
    private void eraseByEntries(long lastTurn) throws IOException {
        files.erase(files.all().stream()
                .filter(commitment -> registry.entry(commitment)
                        .flatMap(Registration::erasure)
                        .isPresent())
                .toList());
        readTurn = lastTurn;
    }
}
