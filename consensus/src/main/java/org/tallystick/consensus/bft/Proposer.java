package org.tallystick.consensus.bft;

import java.util.function.LongSupplier;
import org.tallystick.consensus.bft.ViewTable.Standing;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Has blocks built and proposes them while this validator leads (Simplex, Chan and Pass 2023, protocol for iteration h,
 * step "propose"; rule: Propose). The certificates that a proposal rests on were broadcast when this node got them.
 */
final class Proposer {
    private static final long NONE = -1;

    private final Core core;
    private final ParentRule parents;
    private final Voter voter;
    private final LongSupplier requests;
    private long building = NONE;
    private Standing parent;
    private long workStamp;
    private long triedView = NONE;
    private long triedStamp;
    private boolean triedEmpty;
    private long emptyDueView = NONE;
    private long gatherView = NONE;
    private boolean gathered;
    private int lastFinal;

    Proposer(Core core, ParentRule parents, Voter voter, LongSupplier requests) {
        this.requests = requests;
        this.core = core;
        this.parents = parents;
        this.voter = voter;
    }

    /** New transactions can be ordered, or returned ones. */
    void workChanged() {
        workStamp++;
    }

    /** A block with a number of transactions is final and on disk. */
    void becameFinal(int transactions) {
        lastFinal = transactions;
        workChanged();
    }

    /** Rule: The last block. A notarized block has waited long enough in this view for an empty one on top. */
    void emptyDue() {
        emptyDueView = core.views().current();
    }

    void setHeartbeatDue(boolean due) {
        parents.setHeartbeatDue(due);
    }

    /** Whether this node leads the current view, may propose in it and has not done so. */
    boolean isToPropose() {
        long view = core.views().current();
        if (!core.isVoting() || !core.committee().leads(view)) {
            return false;
        }
        ViewSlot slot = core.views().at(view);
        return core.isOpen(slot)
                && slot.own(VoteKind.NOTARIZE) == null
                && slot.own(VoteKind.NULLIFY) == null
                && !slot.certified();
    }

    /** Asks for a block when there is reason to; at most one is being built at a time. */
    void advance() {
        if (building != NONE || !isToPropose()) {
            return;
        }
        long view = core.views().current();
        boolean empty =
                (emptyDueView == view && core.views().hasUnfinal()) || parents.isHeartbeatDue() || core.isEpochEnding();
        if (core.readyTransactions() == 0 && !empty) {
            endGathering();
            return;
        }
        if (!empty && isWorthFilling() && !hasGathered(view)) {
            return;
        }
        boolean tried = triedView == view && triedStamp == workStamp && (triedEmpty || !empty);
        Standing best = tried ? null : parents.best(view);
        if (best == null) {
            return;
        }
        if (core.blocks().isBoundary(best.block())) {
            proposeAgain(view, best);
            return;
        }
        if (!empty && isAllUnderWay(view, best) && !hasGathered(view)) {
            return;
        }
        endGathering();
        parent = best;
        triedView = view;
        triedStamp = workStamp;
        triedEmpty = empty;
        building = requests.getAsLong();
        core.out()
                .emit(new Effect.Build(building, best.block(), core.committee().engineFields(), empty));
    }

    /** Whether as many transactions as are ready stand in blocks that should be final in a moment: most likely the same. */
    private boolean isAllUnderWay(long view, Standing last) {
        return last.view() == view - 1
                && core.readyTransactions() <= core.blocks().transactionsThrough(last.block());
    }

    /**
     * Rule: Epochs. Nothing comes after the epoch's last block, so where another would build on it to make it final, it
     * is proposed once more itself; after the same moment's wait for the finalize votes under way.
     */
    private void proposeAgain(long view, Standing last) {
        if (emptyDueView == view && !parents.isKnownFinal(last.block())) {
            voter.propose(core.views().at(view), last.view(), core.blocks().get(last.block()));
        }
    }

    /**
     * Under load a block is worth a short wait: agreeing costs the same for one transaction and for a thousand. A lone
     * transaction never waits, and a full block does not either. The first after a block of many is not alone.
     */
    private boolean isWorthFilling() {
        int ready = core.readyTransactions();
        return Math.max(ready, lastFinal) > Timers.FEW
                && ready < core.parameters().maxBlockTransactions();
    }

    /** Whether a short wait, once a view, is over; it begins with the first call. */
    private boolean hasGathered(long view) {
        if (gatherView != view) {
            gatherView = view;
            gathered = false;
            core.out().timer(Timers.GATHER, Timers.GATHER_TIME);
        }
        return gathered;
    }

    /** There is nothing to wait for any more; an idle network has no timers. */
    private void endGathering() {
        if (gatherView == core.views().current() && !gathered) {
            gatherView = NONE;
            core.out().cancel(Timers.GATHER);
        }
    }

    /** The short wait is over. */
    void gatherFired() {
        gathered = true;
    }

    /** Takes the block that was built; a late one is discarded. */
    void built(EngineEvent.Built event) {
        if (event.request() != building) {
            return;
        }
        building = NONE;
        long view = core.views().current();
        if (event.block().isEmpty() || triedView != view || !isToPropose()) {
            return;
        }
        ProposedBlock block = event.block().get();
        if (!parents.allows(view, block)) {
            return;
        }
        boolean needless = block.header().transactionCount() == 0
                && parents.isKnownFinal(block.header().parent())
                && !core.blocks().leadsToEnd(block.header().parent())
                && !parents.isHeartbeatDue(block.header());
        if (needless) {
            return; // the block to be finished became final meanwhile
        }
        core.blocks().offerBuilt(block, event.epochInfo().orElseThrow());
        voter.propose(core.views().at(view), parent.view(), block);
    }
}
