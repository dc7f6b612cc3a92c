package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.contracts.anchors.Anchors.Anchor;
import org.tallystick.internal.runtime.ClockPause;
import org.tallystick.internal.runtime.ServiceTask;
import org.tallystick.model.Amount;

/**
 * Begins anchors, and publishes their checkpoints. It has nothing to lose in a crash: the ledger says how far it has come.
 *
 * <p>The next anchor waits until a witness has fixed the last. So every anchor gets a receipt, and an outage leaves no backlog.
 */
public final class AnchorSchedule extends ServiceTask {
    private static final int MAX_BLOCKS_A_STEP = 1_000;

    private final AnchorLedger ledger;
    private final CheckpointSigner signer;
    private final Duration interval;
    private final AtomicLong wantedHeight = new AtomicLong(-1);
    private long quietBelow; // the blocks from the last anchor up to here have nothing to anchor

    public AnchorSchedule(AnchorLedger ledger, CheckpointSigner signer, Duration interval) {
        super(ledger::now);
        this.ledger = ledger;
        this.signer = signer;
        this.interval = interval;
    }

    /** Asks for an anchor over the present head, whatever the time, and also if the ledger is idle. */
    @Override
    public void hurry() {
        wantedHeight.accumulateAndGet(ledger.height(), Math::max);
        super.hurry();
    }

    @Override
    protected boolean step() throws InterruptedException {
        if (!ledger.isRunning()) {
            return false;
        }
        Optional<Anchor> last = ledger.query(new Anchors.LastAnchorOf(ledger.account()));
        boolean isUnpublished = last.filter(anchor -> anchor.note().size() == 0).isPresent();
        if (!isUnpublished && last.isPresent() && !isNextDue(last.get())) {
            return false;
        }
        // Asked first, so that a node without the role does not fill the ledger with calls that revert.
        ledger.query(new AccessContract.RequireRole(
                ledger.account(), Anchors.ANCHORER, AccessContract.EVERYWHERE, Amount.of(1), ledger.now()));
        ledger.call(isUnpublished ? publication(last.get()) : new Anchors.Cut());
        return true;
    }

    @Override
    protected String describe(String problem) {
        return "This node makes no anchor: " + problem
                + " (tried again by itself). The contract anchors must be in force,"
                + " and the account " + ledger.account() + " needs the role " + Anchors.ANCHORER
                + ": tallystick propose anchoring. Once that is decided, it starts within a minute.";
    }

    private Anchors.Publish publication(Anchor anchor) {
        HistoryHead head = new HistoryHead(ledger.chainId(), anchor.size(), anchor.root());
        return new Anchors.Publish(anchor.size(), signer.sign(head, anchor.at()).toBytes());
    }

    private boolean isNextDue(Anchor last) throws InterruptedException {
        if (last.receipts() == 0) {
            return false;
        }
        return wantedHeight.get() >= last.size()
                || (new ClockPause(last.at(), interval).isOver(ledger.now()) && hasNewsAfter(last));
    }

    private boolean hasNewsAfter(Anchor last) throws InterruptedException {
        quietBelow = Math.max(quietBelow, last.size());
        long end = Math.min(ledger.height() + 1, quietBelow + MAX_BLOCKS_A_STEP);
        while (quietBelow < end) {
            if (ledger.hasNews(quietBelow)) {
                return true;
            }
            quietBelow++;
        }
        return false;
    }
}
