package org.tallystick.consensus.bft;

import java.util.function.LongSupplier;
import org.tallystick.consensus.bft.ViewTable.NotarizedBlock;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * The leader's role: asks the node for a block in {@link #advance}, and proposes it in {@link #built}.
 *
 * <p>Source: Simplex, Chan and Pass 2023, protocol for iteration h, step "propose"; rule: Propose. The certificates that justify
 * a proposal were announced when this node obtained them, so the proposal does not repeat them.
 */
final class Proposer {
    private static final long NONE = -1;

    private final Core core;
    private final ParentRule parents;
    private final BackdatingRule backdating;
    private final Voter voter;
    private final LongSupplier requests;
    private long disputedAfter = -1; // the decided view when results were last disputed
    private long emptyDueView = NONE; // the view in which an empty block is due
    private long workVersion; // increases whenever a build might give another result

    // The last build request. It is not repeated until something has changed.
    private long building = NONE; // its id, while it is running
    private NotarizedBlock parent;
    private long triedView = NONE;
    private long triedWorkVersion;
    private boolean triedEmpty;

    // The batching delay, during which the leader gathers transactions. It waits for callers, which are counted as
    // lanes.
    private long gatherView = NONE;
    private boolean gathered;
    private int lanes; // with pending transactions
    private int peakLanes; // since the last block became final
    private int concurrency; // the peak before that block became final
    private int lastFinalLanes; // an upper bound for the lanes in that block
    private int blockCostMillis;
    private boolean isRationed;

    Proposer(Core core, ParentRule parents, BackdatingRule backdating, Voter voter, LongSupplier requests) {
        this.requests = requests;
        this.core = core;
        this.parents = parents;
        this.backdating = backdating;
        this.voter = voter;
    }

    /** Signals that new or requeued transactions are ready. */
    void workChanged() {
        workVersion++;
    }

    /** Takes what the batching delay depends on. */
    void setLoad(EngineEvent.PendingTransactions pending) {
        blockCostMillis = pending.blockCostMillis();
        isRationed = pending.isRationed();
        lanes = pending.lanes();
        peakLanes = Math.max(peakLanes, lanes);
    }

    /** Called when a block with the given number of transactions is final and on disk. */
    void becameFinal(int transactions) {
        concurrency = peakLanes;
        lastFinalLanes = Math.min(transactions, concurrency);
        peakLanes = lanes; // the node has removed the block's transactions, and reported that, before
        workChanged();
    }

    /** Rule: The last block. Called when an empty block on top of a notarized block becomes due in this view. */
    void emptyDue() {
        emptyDueView = core.views().current();
    }

    void setHeartbeatDue(boolean due) {
        parents.setHeartbeatDue(due);
    }

    /** Whether this node leads the current view, may propose in it and has not done so. */
    boolean shouldPropose() {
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

    /** Called when validators have reported different results for a block. */
    void resultsDisputed() {
        disputedAfter = core.views().decided();
    }

    /**
     * Rules: The last block, Backdating. While results are disputed, an empty block after a failed view resets the view timeout.
     * After a backdated proposal it advances ledger time or, if it fails too, shows this leader's clock.
     */
    private boolean needsBlockAfterFailedView() {
        return (disputedAfter == core.views().decided() || backdating.hasRefusedSinceDecided())
                && !core.views().hasUnfinal()
                && core.views().nullifiedSinceDecided() > 0;
    }

    /**
     * Requests a block if this node should propose one now. Runs whenever the rules do, so each early return means "not yet". At
     * most one build runs at a time.
     */
    void advance() {
        if (building != NONE || !shouldPropose()) {
            return;
        }
        long view = core.views().current();
        boolean evenIfEmpty = isEmptyBlockWanted(view);
        if (core.readyTransactions() == 0 && !evenIfEmpty) {
            endGathering();
            return;
        }
        if (!evenIfEmpty && shouldBatch() && keepGathering(view)) {
            return;
        }
        if (!wouldRepeatLastBuild(view, evenIfEmpty)) {
            extendBestParent(view, evenIfEmpty);
        }
    }

    /** Whether the last build had the same view and the same work, and allowed an empty block if one is wanted now. */
    private boolean wouldRepeatLastBuild(long view, boolean evenIfEmpty) {
        return triedView == view && triedWorkVersion == workVersion && (triedEmpty || !evenIfEmpty);
    }

    /** Requests a child of the block that the {@link ParentRule} chooses, unless that block ends the epoch. */
    private void extendBestParent(long view, boolean evenIfEmpty) {
        NotarizedBlock best = parents.best(view);
        if (best == null) {
            return;
        }
        if (core.blocks().isBoundary(best.block())) {
            proposeAgain(view, best);
            return;
        }
        if (!evenIfEmpty && areAllInFlight(view, best) && keepGathering(view)) {
            return; // a build now would probably find no new transaction
        }
        endGathering();
        requestBuild(view, best, evenIfEmpty);
    }

    /** Whether a block is needed even without transactions. */
    private boolean isEmptyBlockWanted(long view) {
        return (emptyDueView == view && core.views().hasUnfinal())
                || parents.isHeartbeatDue()
                || core.isEpochEnding()
                || needsBlockAfterFailedView();
    }

    private void requestBuild(long view, NotarizedBlock best, boolean evenIfEmpty) {
        parent = best;
        triedView = view;
        triedWorkVersion = workVersion;
        triedEmpty = evenIfEmpty;
        building = requests.getAsLong();
        // Rule: Outvoted. The failed view may have lacked a validator that can only vote for an empty block.
        boolean omitsTransactions = best.view() > core.views().decided() && best.view() < view - 1;
        core.out()
                .emit(new Effect.Build(
                        building,
                        best.block(),
                        core.committee().engineFields(),
                        evenIfEmpty || omitsTransactions,
                        omitsTransactions));
    }

    /** Whether nearly final blocks contain as many transactions as are ready, and so probably the same ones. */
    private boolean areAllInFlight(long view, NotarizedBlock last) {
        return last.view() == view - 1
                && core.readyTransactions() <= core.blocks().transactionsThrough(last.block());
    }

    /**
     * Rule: Epochs. The boundary block has no child, so it is re-proposed instead of extended, after the same short wait for
     * in-flight finalize votes.
     */
    private void proposeAgain(long view, NotarizedBlock last) {
        if (emptyDueView == view && !parents.isKnownFinal(last.block())) {
            voter.propose(core.views().at(view), last.view(), core.blocks().get(last.block()));
        }
    }

    /**
     * Whether to delay briefly for batching: consensus costs the same for one transaction as for a thousand. A full block never
     * waits. Nor do the transactions of up to {@link Timers#MAX_UNBATCHED} lanes, unless the last final block had more than that.
     * Nothing waits while execution time is rationed.
     */
    private boolean shouldBatch() {
        return !isRationed
                && Math.max(lanes, lastFinalLanes) > Timers.MAX_UNBATCHED
                && core.readyTransactions() < core.parameters().maxBlockTransactions()
                && !isBatchComplete();
    }

    /** Callers wait for their receipts, so nothing more can arrive once as many lanes wait as were recently in use at once. */
    private boolean isBatchComplete() {
        ViewSlot top = core.views().peek(core.views().topNotarized());
        int inFlight = top == null || top.notarized() == null
                ? 0
                : core.blocks().transactionsThrough(top.notarized().block());
        return core.readyTransactions() - inFlight >= Timers.MAX_GATHERED
                || (concurrency > Timers.MAX_UNBATCHED && lanes - inFlight >= concurrency);
    }

    private long gatherMillis() {
        long forCost = (long) Timers.GATHER_COST_FACTOR * blockCostMillis;
        long max = core.parameters().viewTimeoutMs() / Timers.GATHER_TIMEOUT_DIVISOR;
        return Math.max(Timers.GATHER_TIME, Math.min(forCost, max));
    }

    /** Starts this view's batching delay unless it has been started, and returns whether it is still running. */
    private boolean keepGathering(long view) {
        if (gatherView != view) {
            gatherView = view;
            gathered = false;
            core.out().timer(Timers.GATHER, gatherMillis());
        }
        return !gathered;
    }

    /** Cancels the batching delay, so that an idle network runs no timers. */
    private void endGathering() {
        if (gatherView == core.views().current() && !gathered) {
            gatherView = NONE;
            core.out().cancel(Timers.GATHER);
        }
    }

    /** The batching delay has elapsed. */
    void gatherFired() {
        gathered = true;
    }

    /** Handles a newly built block; discards it if it arrives too late. */
    void built(EngineEvent.Built event) {
        if (event.request() != building) {
            return;
        }
        building = NONE;
        long view = core.views().current();
        if (event.block().isEmpty() || triedView != view || !shouldPropose()) {
            return;
        }
        ProposedBlock block = event.block().get();
        if (!parents.allows(view, block)) {
            return;
        }
        boolean needless = block.header().transactionCount() == 0
                && parents.isKnownFinal(block.header().parent())
                && !core.blocks().leadsToBoundary(block.header().parent())
                && !parents.isHeartbeatDue(block.header())
                && !needsBlockAfterFailedView();
        if (needless) {
            return; // the pending block was finalized in the meantime
        }
        core.blocks().offerBuilt(block, event.epochInfo().orElseThrow());
        voter.propose(core.views().at(view), parent.view(), block);
    }
}
