package org.tallystick.consensus.bft;

import org.tallystick.consensus.bft.ViewTable.NotarizedBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Determines the valid parents of a proposal (rule: Propose). A parent must be notarized in an earlier view, with every view
 * between nullified. In Simplex (Chan and Pass 2023), a block extends a notarized blockchain and every iteration between is a
 * dummy block.
 */
final class ParentRule {
    /** No certificate is missing. */
    static final long NOTHING = -1;

    /** No certificate would help. */
    static final long NEVER = -2;

    private final Core core;
    private boolean heartbeatDue;

    ParentRule(Core core) {
        this.core = core;
    }

    /** Whether the known certificates allow a block in a view. Checks the parent, the height and the intervening views. */
    boolean allows(long view, ProposedBlock block) {
        return missing(view, block) == NOTHING;
    }

    /**
     * Returns the view whose certificate is still needed to allow a block: the highest view that is not nullified and did not
     * notarize the parent. The last block of an epoch may also be proposed again after it was notarized (rule: Epochs), and
     * nothing may be proposed on top of it. Returns {@link #NOTHING} if no certificate is missing, {@link #NEVER} if none would
     * help.
     */
    long missing(long view, ProposedBlock block) {
        BlockHeader header = block.header();
        ViewTable views = core.views();
        for (long v = view - 1; v >= views.headView(); v--) {
            NotarizedBlock standing = views.notarized(v);
            if (standing != null && standing.block().equals(header.parent())) {
                boolean fits = header.height() == standing.height() + 1
                        && header.proposer()
                                .equals(core.committee().key(core.committee().leader(view)))
                        && !core.blocks().isBoundary(header.parent());
                return fits ? NOTHING : NEVER;
            }
            if (standing != null && standing.block().equals(block.hash())) {
                return BftBlockTree.isBoundary(header) ? NOTHING : NEVER;
            }
            if (!views.nullified(v)) {
                return v > views.decided() ? v : NEVER;
            }
        }
        return NEVER;
    }

    /**
     * Returns the highest notarized block that can be built on. An unavailable block is skipped if its view was also nullified.
     *
     * @return null when a certificate or the block is missing
     */
    NotarizedBlock best(long view) {
        ViewTable views = core.views();
        for (long v = view - 1; v >= views.headView(); v--) {
            NotarizedBlock standing = views.notarized(v);
            if (standing != null && core.blocks().isReady(standing.block())) {
                return standing;
            }
            boolean onItsWay = standing != null
                    && core.blocks().holds(standing.block())
                    && !core.blocks().isUnreproduced(standing.block());
            if (onItsWay || !views.nullified(v)) {
                return null;
            }
        }
        return null;
    }

    /** Whether a block is final as far as this node knows. */
    boolean isKnownFinal(Hash block) {
        ViewTable views = core.views();
        if (block.equals(views.headHash())) {
            return true;
        }
        Certificate newest = views.newestFinalization();
        if (newest == null) {
            return false;
        }
        // The parent is the decided block, or one of its ancestors above the head.
        Hash at = newest.subject().block();
        while (at != null && !at.equals(block) && !at.equals(views.headHash())) {
            ProposedBlock held = core.blocks().get(at);
            at = held == null ? null : held.header().parent();
        }
        return block.equals(at);
    }

    /** Sets whether the heartbeat interval has elapsed locally since the last final block. */
    void setHeartbeatDue(boolean due) {
        heartbeatDue = due;
    }

    boolean isHeartbeatDue() {
        return heartbeatDue;
    }

    /**
     * Whether an empty block is late enough after its parent to be a heartbeat, by its timestamp or by local elapsed time.
     * Timestamps stop advancing while the last one is ahead of all clocks.
     */
    boolean isHeartbeatDue(BlockHeader header) {
        ProposedBlock parent = core.blocks().get(header.parent());
        long before =
                parent == null ? core.views().headTimestamp() : parent.header().timestamp();
        long heartbeat = core.parameters().heartbeatMs();
        return heartbeatDue || (heartbeat > 0 && header.timestamp() - before >= heartbeat);
    }
}
