package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * Retransmits messages of unfinished views with capped backoff, until the head is final and nothing is pending (rule:
 * Retransmission). Idle once all blocks are final.
 */
final class Resender {
    private static final int MAX_FINALIZE = 8;

    /** Leaves space for the rest of a message; with over 300 validators, forwarding the votes takes several senders. */
    private static final int MAX_OTHERS = 100;

    private final Core core;
    private boolean armed;
    private long delay = Timers.RESEND_FIRST;
    private long seenView;
    private long seenDecided;

    Resender(Core core) {
        this.core = core;
    }

    void update() {
        boolean pending = isPending();
        if (pending && !armed) {
            armed = true;
            delay = Timers.RESEND_FIRST;
            recordProgress();
            core.out().timer(Timers.RESEND, delay);
        } else if (!pending && armed) {
            armed = false;
            core.out().cancel(Timers.RESEND);
        }
    }

    /** Retransmits, unless there was progress since the timer was set. */
    void onTimer() {
        armed = false;
        if (!isPending()) {
            return;
        }
        if (seenView == core.views().current() && seenDecided == core.views().decided()) {
            resend();
            delay = Math.min(Timers.RESEND_MAX, delay * 2);
        } else {
            delay = Timers.RESEND_FIRST;
        }
        armed = true;
        recordProgress();
        core.out().timer(Timers.RESEND, delay);
    }

    /** Brings a validator that has just connected up to date, if anything is unfinished. */
    void onPeerConnected(NodeId peer) {
        if (core.committee().indexOf(peer) >= 0 && isPending()) {
            core.out().send(peer, state(true), true);
        }
    }

    /** Whether anything is still awaiting finality. */
    boolean isPending() {
        ViewTable views = core.views();
        if (!core.isVoting()) {
            return false;
        }
        return views.hasUnfinal() || core.readyTransactions() > 0 || core.isEpochEnding() || isVoteAwaited();
    }

    /**
     * Whether a vote in the current view can lead to progress. A nullify that no other validator has reason to join cannot, as
     * its transaction is final elsewhere or has expired. It is resent once enough others have voted in the view, which also
     * starts their timers.
     */
    private boolean isVoteAwaited() {
        ViewSlot slot = core.views().peek(core.views().current());
        if (slot == null) {
            return false;
        }
        if (slot.own(VoteKind.NULLIFY) != null) {
            return slot.hasHonestVote(core.committee());
        }
        return slot.own(VoteKind.NOTARIZE) != null;
    }

    private void resend() {
        ViewSlot slot = core.views().peek(core.views().current());
        if (isAlone(slot)) {
            core.out().emit(new Effect.RebroadcastPending());
        }
        boolean leading = slot != null && isOwnProposal(slot);
        if (!leading) {
            core.out().broadcast(state(false), true);
            return;
        }
        List<Item> full = state(true);
        List<Item> brief = state(false);
        for (int i = 0; i < core.committee().size(); i++) {
            if (i != core.committee().self()) {
                core.out().send(core.committee().node(i), slot.hasVoted(i) ? brief : full, true);
            }
        }
    }

    /**
     * Whether this validator nullified the view for a transaction that few peers seem to have, because the copy sent with its
     * vote was lost in transit or in a crash.
     */
    private boolean isAlone(ViewSlot slot) {
        return slot != null
                && core.readyTransactions() > 0
                && slot.own(VoteKind.NULLIFY) != null
                && !slot.hasHonestVote(core.committee());
    }

    private boolean isOwnProposal(ViewSlot slot) {
        return slot.proposal() != null
                && slot.own(VoteKind.NOTARIZE) != null
                && core.committee().leads(slot.view());
    }

    /** The highest certificates, this view's votes, and finalize votes that have not led to finality yet. */
    private List<Item> state(boolean withProposal) {
        ViewTable views = core.views();
        List<Item> items = new ArrayList<>();
        addHighest(items);
        for (ViewSlot slot : views.above(views.decided())) {
            if (slot.own(VoteKind.FINALIZE) != null && items.size() < MAX_FINALIZE) {
                items.add(slot.own(VoteKind.FINALIZE));
            }
        }
        ViewSlot slot = views.peek(views.current());
        if (slot != null) {
            Vote notarize = slot.own(VoteKind.NOTARIZE);
            if (withProposal && isOwnProposal(slot)) {
                items.add(slot.proposal());
            } else if (notarize != null) {
                items.add(notarize);
            }
            if (slot.own(VoteKind.NULLIFY) != null) {
                items.add(slot.own(VoteKind.NULLIFY));
                addOthersVotes(slot, items);
            }
            if (slot.proposal() != null && slot.proposalVerified() && !isOwnProposal(slot)) {
                // Peers may lack the leader's vote, and they start their timers only once they have enough votes.
                items.add(slot.proposal().vote(core.committee().leader(slot.view())));
            }
        }
        if (items.isEmpty()) {
            items.add(new Item.CertificateRequest(0, 0)); // nothing to send yet, but nodes that are ahead may respond
        }
        return items;
    }

    /** Adds nullify votes up to power f + 1, which make other validators join. This node may be the only one that has them all. */
    private void addOthersVotes(ViewSlot slot, List<Item> items) {
        long lacking = core.committee().maxFaulty();
        int left = MAX_OTHERS;
        for (int i = 0; i < core.committee().size() && lacking > 0 && left > 0; i++) {
            Vote vote = slot.tally(VoteKind.NULLIFY).of(i);
            if (vote != null && i != core.committee().self()) {
                items.add(vote);
                lacking -= core.committee().power(i);
                left--;
            }
        }
    }

    private void addHighest(List<Item> items) {
        ViewTable views = core.views();
        Certificate finalization = views.newestFinalization();
        if (finalization != null) {
            items.add(finalization);
        }
        ViewSlot notarized = views.hasUnfinal() ? views.peek(views.topNotarized()) : null;
        if (notarized != null && notarized.certificate(VoteKind.NOTARIZE) != null) {
            items.add(notarized.certificate(VoteKind.NOTARIZE));
        }
        ViewSlot last = views.peek(views.current() - 1);
        if (last != null && last.nullified() && last.notarized() == null) {
            items.add(last.certificate(VoteKind.NULLIFY));
        }
    }

    private void recordProgress() {
        seenView = core.views().current();
        seenDecided = core.views().decided();
    }
}
