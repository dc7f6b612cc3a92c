package org.tallystick.consensus.bft;

import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * A leader's block proposal for a view. Its signature is the leader's notarize vote. The parent's view is an unsigned hint:
 * certificates determine it, and the hint only indicates which missing ones to request.
 *
 * @param view the view, whose leader made it
 * @param parentView the view in which the parent was notarized
 * @param block the block
 * @param signature the leader's, over {@link #subject()}
 */
record BftProposal(long view, long parentView, ProposedBlock block, Bytes signature) implements Item {
    BftProposal {
        if (view < 1 || view > Limits.MAX_VIEW || parentView < 0 || parentView >= view) {
            throw new IllegalArgumentException("invalid proposal: view " + view + " with parent view " + parentView);
        }
        if (block.header().height() < 1) {
            throw new IllegalArgumentException("the genesis block cannot be proposed");
        }
    }

    /** The subject that the leader signed. */
    Subject subject() {
        return Subject.notarize(view, block.header().height(), block.hash());
    }

    /** Returns this proposal as a notarize vote. */
    Vote vote(int leader) {
        return new Vote(subject(), leader, signature);
    }

    /** Returns this proposal with another copy of the block. */
    BftProposal with(ProposedBlock copy) {
        return new BftProposal(view, parentView, copy, signature);
    }

    /** Returns this proposal with a verified signature. */
    BftProposal signed(Bytes verified) {
        return new BftProposal(view, parentView, block, verified);
    }
}
