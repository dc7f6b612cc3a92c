package org.tallystick.consensus.bft;

import java.util.BitSet;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * The lower bound on a proposal's timestamp (rule: Backdating). Without it, a leader could use the time since the last block to
 * pass a deadline. The bound is suspended when the clocks disagree, so that it cannot halt the ledger.
 */
final class BackdatingRule {
    /** The largest difference between two clocks that are both within 5 s of the true time. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 10_000;

    private final Core core;
    private long refusedAfter = -1; // the decided view when a proposal was last refused
    private Hash lastExempted; // the last old block that was admitted because the clocks disagree, or null

    BackdatingRule(Core core) {
        this.core = core;
    }

    /** Returns whether the timestamp of a view's proposal allows a notarize vote now, and records the decision. */
    boolean admit(ViewSlot slot, ProposedBlock block) {
        long maxAgeMillis = MAX_CLOCK_SKEW_MILLIS + core.parameters().maxViewTimeoutMs();
        if (core.blocks().ageMillis(block.hash()) <= maxAgeMillis
                || core.views().viewOf(block.hash()) >= 0 // a boundary that is proposed again
                || slot.hasHonestSupport(core.committee())) {
            return true;
        }
        if (block.header().parent().equals(lastExempted) || hasHonestProposalFailed()) {
            lastExempted = block.hash();
            return true;
        }
        refusedAfter = core.views().decided();
        return false;
    }

    /** Whether a proposal has been refused since the last finalization. */
    boolean hasRefusedSinceDecided() {
        return refusedAfter == core.views().decided();
    }

    /** Whether more than f have proposed in views that timed out since the last finalization. */
    private boolean hasHonestProposalFailed() {
        Committee committee = core.committee();
        BitSet proposers = new BitSet();
        for (ViewSlot slot : core.views().above(core.views().decided())) {
            int leader = committee.leader(slot.view());
            boolean hasProposed = slot.tally(VoteKind.NOTARIZE).of(leader) != null;
            if (hasProposed && slot.nullified() && !slot.isRejected()) {
                proposers.set(leader);
            }
        }
        return committee.validators().powerOf(proposers::get) > committee.maxFaulty();
    }
}
