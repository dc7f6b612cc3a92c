package org.tallystick.consensus.bft;

import org.tallystick.consensus.bft.BftBlockTree.Missing;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;

/**
 * Applies the finality rule: a quorum of finalize votes makes a block and its ancestors final (rule: Final).
 *
 * <p>Any two quorums share an honest validator, so such a view cannot also be nullified, and no later proposal can skip its block.
 * The decision takes effect on this node once it has validated all of those blocks.
 */
final class BftFinalizer {
    private final Core core;
    private Hash requested = Hash.ZERO; // the last block that the node was asked to commit

    BftFinalizer(Core core) {
        this.core = core;
    }

    /** The newest finalization that the node has not applied yet, or null. */
    Certificate target() {
        Certificate newest = core.views().newestFinalization();
        return newest == null || newest.subject().height() <= core.views().headHeight() ? null : newest;
    }

    /** Asks the node to apply the newest finalization once all its blocks are available. */
    void advance() {
        Certificate target = target();
        if (target == null || target.subject().block().equals(requested)) {
            return;
        }
        Subject subject = target.subject();
        Missing missing = core.blocks().firstUnready(subject.block(), subject.height());
        if (missing == null) {
            requested = subject.block();
            core.out().emit(new Effect.Finalize(requested, core.codec().encode(target)));
        }
    }
}
