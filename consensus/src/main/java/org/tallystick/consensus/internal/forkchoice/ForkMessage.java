package org.tallystick.consensus.internal.forkchoice;

import java.util.List;
import org.tallystick.model.Hash;

/** The messages about blocks above the last final one. None of it is signed but by the blocks' seals. */
sealed interface ForkMessage {
    /** Blocks, oldest first, 1 to {@link ForkLimits#MAX_BLOCKS_A_MESSAGE}. */
    record Blocks(List<SealedBlock> blocks) implements ForkMessage {
        public Blocks {
            blocks = List.copyOf(blocks);
            if (blocks.isEmpty() || blocks.size() > ForkLimits.MAX_BLOCKS_A_MESSAGE) {
                throw new IllegalArgumentException("a message carries 1 to 32 blocks, not " + blocks.size());
            }
        }
    }

    /**
     * The sender's head.
     *
     * @param ask from whom it wants to hear
     * @param hash of the tip of the chain that it builds on
     * @param height of that tip
     * @param finalHeight of its last final block
     */
    record Head(Ask ask, Hash hash, long height, long finalHeight) implements ForkMessage {
        /** The nodes that should answer with their heads. */
        enum Ask {
            /** No node. */
            NOBODY,
            /** Nodes with another head. */
            OTHERS,
            /** All nodes. */
            ALL
        }
    }

    /** Asks for a block and its ancestors above a height. */
    record Request(Hash hash, long above) implements ForkMessage {}
}
