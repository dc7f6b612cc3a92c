package org.tallystick.consensus.toolkit;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.support.Experimental;

/** A message between the validators of a toolkit engine; {@link MessageCodec} encodes it. */
@Experimental
public sealed interface ToolkitMessage {

    /**
     * Signed statements.
     *
     * @param sets the main statement first, then the certificates that justify it; none is empty
     * @param block the block of the first statement, if that is a proposal
     */
    record Votes(List<VoteSet> sets, Optional<ProposedBlock> block) implements ToolkitMessage {

        /** The maximum number of vote sets in a message. */
        public static final int MAX_SETS = 1024;

        /** Checks the bounds, and that the block belongs to the first statement. */
        public Votes {
            sets = List.copyOf(sets);
            if (sets.isEmpty() || sets.size() > MAX_SETS || sets.stream().anyMatch(set -> set.size() == 0)) {
                throw new IllegalArgumentException("a message has 1 to " + MAX_SETS + " vote sets, none of them empty");
            }
            if (block.isPresent()
                    && !block.get().hash().equals(sets.get(0).statement().block())) {
                throw new IllegalArgumentException("the block is not that of the first statement");
            }
        }

        /** Creates a message without a block. */
        public Votes(List<VoteSet> sets) {
            this(sets, Optional.empty());
        }
    }

    /**
     * Sent by a validator that has work but makes no progress. The response has the votes that it lacks.
     *
     * @param finalHeight the height of the sender's last final block
     * @param needsBlock whether the sender needs another final block even if it is empty, and does not just have transactions
     * @param known the signers that the sender has for each statement, by the SHA-256 hash of the statement's encoding; at most
     *     {@link Votes#MAX_SETS} statements
     */
    record SyncRequest(long finalHeight, boolean needsBlock, Map<Hash, BitSet> known) implements ToolkitMessage {}

    /** Requests a block that is not final yet, or only just. */
    record BlockRequest(Hash block) implements ToolkitMessage {}

    /** The response to a {@link BlockRequest}. */
    record BlockResponse(ProposedBlock block) implements ToolkitMessage {}
}
