package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Anchors.Anchor;
import org.tallystick.api.ChainCursor;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.model.Amount;
import org.tallystick.support.WallClockDelay;

/**
 * Creates anchors and publishes their checkpoints. Crash-safe, because progress is read from the ledger.
 *
 * <p>The next anchor waits until a witness has time-stamped the last, so every anchor gets a receipt and an outage leaves no
 * backlog.
 */
public final class AnchorScheduler extends ServiceTask {
    private static final int MAX_BLOCKS_PER_STEP = 1_000;

    private final AnchorLedger ledger;
    private final CheckpointSigner signer;
    private final Duration interval;
    private final AtomicLong requestedHeight = new AtomicLong(-1);
    private long seenSize = -1;
    private Instant seenAt = Instant.EPOCH;
    private long idleBelow; // the blocks from the last anchor up to here have nothing to anchor
    private ChainCursor history = ChainCursor.startAt(0); // those blocks are ancestors of this one

    public AnchorScheduler(AnchorLedger ledger, CheckpointSigner signer, Duration interval) {
        super(ledger::now);
        this.ledger = ledger;
        this.signer = signer;
        this.interval = interval;
    }

    /** Requests an anchor over the current head, regardless of the schedule and even if the ledger is idle. */
    @Override
    public void skipBackoff() {
        requestedHeight.accumulateAndGet(ledger.head().height(), Math::max);
        super.skipBackoff();
    }

    @Override
    protected boolean step() throws InterruptedException {
        if (!ledger.isRunning()) {
            return false;
        }
        // After a loss of blocks, a request above the head would cause one anchor after another.
        requestedHeight.updateAndGet(
                requested -> Math.min(requested, ledger.head().height()));
        Optional<Anchor> last = ledger.query(new Anchors.LastAnchorOf(ledger.account()));
        boolean isUnpublished = last.filter(anchor -> anchor.note().size() == 0).isPresent();
        if (!isUnpublished && last.isPresent() && !isNextDue(last.get())) {
            return false;
        }
        // Checked first, so that a node without the role does not fill the ledger with calls that revert.
        ledger.query(new AccessContract.RequireRole(
                ledger.account(), Anchors.ANCHORER, AccessContract.EVERYWHERE, Amount.of(1), ledger.now()));
        ledger.call(isUnpublished ? publication(last.get()) : new Anchors.Cut());
        return true;
    }

    @Override
    protected String describe(String problem) {
        return "This node creates no anchors: " + problem
                + " (retried automatically). The contract anchors must be active, and the account " + ledger.account()
                + " needs the role " + Anchors.ANCHORER
                + ": tallystick propose anchoring. Once that is approved, it starts within a minute.";
    }

    private Anchors.Publish publication(Anchor anchor) {
        HistoryHead head = new HistoryHead(ledger.chainId(), anchor.size(), anchor.root());
        return new Anchors.Publish(anchor.size(), signer.sign(head, anchor.at()).toBytes());
    }

    private boolean isNextDue(Anchor last) throws InterruptedException {
        if (last.receipts() == 0) {
            return false;
        }
        return requestedHeight.get() >= last.size()
                || (new WallClockDelay(madeAt(last), interval).hasElapsed(ledger.now()) && hasActivityAfter(last));
    }

    /** An anchor that is dated in the future counts from when it was first seen. */
    private Instant madeAt(Anchor last) {
        if (last.size() != seenSize) {
            seenSize = last.size();
            seenAt = ledger.now();
        }
        return last.at().isAfter(seenAt) ? seenAt : last.at();
    }

    private boolean hasActivityAfter(Anchor last) throws InterruptedException {
        ChainCursor head = ledger.head();
        idleBelow = ledger.isOnChain(history) ? Math.max(idleBelow, last.size()) : last.size();
        history = head;
        long end = Math.min(head.nextHeight(), idleBelow + MAX_BLOCKS_PER_STEP);
        while (idleBelow < end) {
            if (ledger.hasOtherTransactions(idleBelow)) {
                return true;
            }
            idleBelow++;
        }
        return false;
    }
}
