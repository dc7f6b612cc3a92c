package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Hash;

/**
 * Carries out the erasure orders in the order of their turns. Each start goes through all orders or all files, since files may
 * have been put back. One thread at a time erases; any thread may ask for the progress.
 */
final class ErasureExecutor {

    /**
     * How far the node has come.
     *
     * @param history the chain in which the turn counts; replaced when the node starts over
     * @param turn no key of this node opens an attachment of this order or an earlier one
     */
    record Progress(ChainAnchor history, long turn) {}

    private final AttachmentLink link;
    private final RegisterClient register;
    private final SealedFiles files;
    private final Predicate<Hash> isArriving;
    private final Consumer<Hash> forget;
    private volatile Progress progress;
    private boolean hasBegun;

    /**
     * Makes an executor that has carried out nothing.
     *
     * @param isArriving whether an attachment is being copied to this node
     * @param forget cancels other work for an attachment that an order names
     */
    ErasureExecutor(HolderParts parts, Predicate<Hash> isArriving, Consumer<Hash> forget) {
        this.link = parts.link();
        this.register = parts.register();
        this.files = parts.files();
        this.isArriving = isArriving;
        this.forget = forget;
        this.progress = new Progress(new ChainAnchor(link), 0);
    }

    Progress progress() {
        return progress;
    }

    /** Begins again with the first order of the node's present chain. */
    void startOver() {
        progress = new Progress(new ChainAnchor(link), 0);
    }

    /**
     * Erases what the orders up to a turn name. An order counts as carried out only when none of its attachments is still
     * arriving, since that copy would outlive the erasure.
     *
     * @return whether all these orders have been carried out
     */
    boolean carryOutUpTo(long lastTurn) throws IOException {
        if (!hasBegun && files.all().size() < lastTurn) {
            eraseByEntries(lastTurn);
        }
        hasBegun = true;
        long carriedOut = progress.turn();
        boolean waitsForCopy = false;
        List<Hash> held = new ArrayList<>();
        for (long turn = progress.turn() + 1; turn <= lastTurn; turn++) {
            List<Hash> named = register.order(turn).commitments();
            // First what arrives, then what is here: a copy that ends between the two is seen by both.
            waitsForCopy |= named.stream().anyMatch(isArriving);
            named.stream().filter(files.all()::contains).forEach(held::add);
            named.forEach(forget);
            if (!waitsForCopy) {
                carriedOut = turn;
            }
        }
        files.erase(held);
        progress = new Progress(progress.history(), carriedOut);
        return !waitsForCopy;
    }

    /**
     * Asks for the entry of each file, so that millions of orders of other organisations delay no start. Only before the node has been
     * current, when no copy is arriving and no other work waits.
     */
    private void eraseByEntries(long lastTurn) throws IOException {
        files.erase(files.all().stream()
                .filter(commitment -> register.entry(commitment)
                        .flatMap(Registration::erasure)
                        .isPresent())
                .toList());
        progress = new Progress(progress.history(), lastTurn);
    }
}
