package org.tallystick.consensus.research.minimmit;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.tallystick.consensus.toolkit.ProtocolRules;
import org.tallystick.consensus.toolkit.Replica;
import org.tallystick.consensus.toolkit.VoteSet;
import org.tallystick.consensus.toolkit.VoteStatement;
import org.tallystick.spi.consensus.ViewId;

/**
 * Algorithm 1 of the Minimmit paper. An M-notarization is 2f + 1 votes for a block, and a nullification 2f + 1 nullify messages;
 * either ends a view. A proposal is the leader's vote, sent with the block. A vote's reference is the view of its block's parent.
 */
final class MinimmitRules extends ProtocolRules {

    static final String VOTE = "vote";
    static final String NULLIFY = "nullify";
    static final List<String> KINDS = List.of(VOTE, NULLIFY);

    private static final String EMPTY_BLOCK = "empty block";

    /** The share of the view timeout for which a leader without transactions waits for its parent's L-notarization. */
    private static final double EMPTY_BLOCK_DELAY = 0.25;

    private final int m = 2 * f + 1;

    MinimmitRules(Replica replica) {
        super(replica);
    }

    @Override
    protected void apply() {
        advanceView();
        ViewId view = pacemaker.view();
        if (isUndecided(view)) {
            if (replica.isLeader(view)) {
                propose(view);
            } else {
                vote(view);
            }
        }
        if (isUndecided(view) && pacemaker.hasExpired(NULLIFY)) {
            replica.broadcast(VoteStatement.of(NULLIFY, view));
        }
        if (!signed.has(NULLIFY, view) && hasProofOfNoProgress(view)) {
            replica.broadcast(VoteStatement.of(NULLIFY, view));
        }
    }

    private boolean isUndecided(ViewId view) {
        return !signed.has(VOTE, view) && !signed.has(NULLIFY, view);
    }

    /** Forward a nullification or M-notarization, and enter the next view. Vote for the notarized block first, so that it gets final. */
    private void advanceView() {
        pacemaker.enter(replica.head().view().next());
        for (ViewId view : votes.viewsDownTo(pacemaker.view())) {
            Optional<VoteSet> notarization = votes.certificate(VOTE, view, m);
            if (notarization.isPresent() && isUndecided(view)) {
                replica.broadcast(notarization.get().statement());
            }
            Optional<VoteSet> certificate = notarization.or(() -> votes.certificate(NULLIFY, view, m));
            if (certificate.isPresent()) {
                replica.forward(certificate.get());
                pacemaker.enter(view.next());
                return;
            }
        }
    }

    /** SelectParent and ProposeChild: extend the latest M-notarized block. */
    private void propose(ViewId view) {
        VoteStatement parent = replica.highestCertificate(VOTE, m).statement();
        if (areNullifiedBetween(parent.view(), view)) {
            replica.build(parent.block(), !mayBecomeFinal(parent))
                    .ifPresent(block -> replica.propose(
                            VoteStatement.of(VOTE, view, block)
                                    .withReference(parent.view().number()),
                            List.of()));
        }
    }

    /** Whether the parent's remaining votes may still be in flight, in which case an empty child would be wasted. */
    private boolean mayBecomeFinal(VoteStatement parent) {
        return !parent.equals(replica.head()) && !pacemaker.hasExpired(EMPTY_BLOCK, EMPTY_BLOCK_DELAY);
    }

    /** Vote for a valid proposal: its parent is M-notarized, and all views since the parent's are nullified. */
    private void vote(ViewId view) {
        for (VoteStatement proposal : replica.proposals(VOTE, view)) {
            ViewId parentView = ViewId.of(Math.max(0, proposal.reference()));
            if (view.isAfter(parentView)
                    && replica.isCertified(proposal.parent(), VOTE, parentView, m)
                    && areNullifiedBetween(parentView, view)
                    && blocks.isValid(proposal)) {
                replica.broadcast(proposal);
                return;
            }
        }
    }

    private boolean areNullifiedBetween(ViewId parentView, ViewId view) {
        return LongStream.range(parentView.number() + 1, view.number())
                .allMatch(skipped ->
                        votes.certificate(NULLIFY, ViewId.of(skipped), m).isPresent());
    }

    /** The block that this validator voted for cannot become final: 2f + 1 validators have nullified, or voted for another. */
    private boolean hasProofOfNoProgress(ViewId view) {
        return signed.last(VOTE, own -> own.view().equals(view))
                .filter(own -> votes.count(view, other -> !other.equals(own)) >= m)
                .isPresent();
    }
}
