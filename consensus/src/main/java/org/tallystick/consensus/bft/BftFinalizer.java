package org.tallystick.consensus.bft;

import org.tallystick.consensus.bft.BftBlockTree.Missing;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;

/**
 * Rule: Final. A quorum of finalize votes finalizes a block and its ancestors; this takes effect locally once this node has
 * validated all of them.
 */
final class BftFinalizer {
    private final Core core;
    private Hash requested = Hash.ZERO;

    BftFinalizer(Core core) {
        this.core = core;
    }

    /** The newest finalization that the node has not applied yet, or null. */
    Certificate target() {
        Certificate newest = core.views().newestFinalization();
        return newest == null || newest.subject().height() <= core.views().headHeight() ? null : newest;
    }

    /** Has the node apply the newest finalization once all its blocks are available. */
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
