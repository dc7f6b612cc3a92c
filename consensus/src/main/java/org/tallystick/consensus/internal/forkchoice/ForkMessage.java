package org.tallystick.consensus.internal.forkchoice;

import java.util.List;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/** Messages about non-final blocks. Only seals and proposals are authenticated. */
sealed interface ForkMessage {
    /** Blocks, oldest first, 1 to {@link ForkLimits#MAX_BLOCKS_PER_MESSAGE}. */
    record Blocks(List<SealedBlock> blocks) implements ForkMessage {
        public Blocks {
            blocks = List.copyOf(blocks);
            if (blocks.isEmpty() || blocks.size() > ForkLimits.MAX_BLOCKS_PER_MESSAGE) {
                throw new IllegalArgumentException("a message carries 1 to 32 blocks, not " + blocks.size());
            }
        }
    }

    /**
     * The sender's head.
     *
     * @param replyMode which peers should respond
     * @param hash of the tip of the chain that it builds on
     * @param height of that tip
     * @param finalHeight of its last final block
     * @param nonce in a response, that of the request; otherwise that of the sender's start
     * @param signed in a response, the requester's highest seal and proposal, if they are above its head
     */
    record Head(ReplyMode replyMode, Hash hash, long height, long finalHeight, long nonce, List<SignedHeader> signed)
            implements ForkMessage {
        /** The nodes that should respond with their heads. */
        enum ReplyMode {
            /** No node. */
            NONE,
            /** Nodes with a different head. */
            OTHERS,
            /** All nodes. */
            ALL
        }
    }

    /** Requests a block and its ancestors above a height. */
    record Request(Hash hash, long above) implements ForkMessage {}

    /** A block that the sender seals once enough validators have reproduced its result. */
    record Proposal(ProposedBlock block, Bytes signature) implements ForkMessage {}

    /** The sender has reproduced the result of a proposal. It may acknowledge any number of them. */
    record Acknowledgement(Hash block) implements ForkMessage {}
}
