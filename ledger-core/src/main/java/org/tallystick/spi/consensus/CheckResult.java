package org.tallystick.spi.consensus;

import org.tallystick.support.Experimental;

/** The result of {@link Effect.Check}. */
@Experimental
public sealed interface CheckResult {
    /**
     * The block is well-formed, executing it gives the header's roots, and its timestamp is not too far ahead: it may be voted for.
     *
     * @param epochInfo the epoch information for its successors
     * @param ageMillis how far its timestamp is behind this node's clock at this check; 0 if it is not. An engine can use
     *     this to refuse backdated proposals, and checks again if it votes later. It must still make progress if this node's
     *     clock is the wrong one.
     */
    record Valid(EpochInfo epochInfo, long ageMillis) implements CheckResult {
        /** A valid block whose timestamp is not behind this node's clock. */
        public Valid(EpochInfo epochInfo) {
            this(epochInfo, 0);
        }
    }

    /**
     * As {@link Valid}, but its timestamp is too far ahead of this node's clock, so it must not be voted for now, unless
     * an honest validator has. Once a block is certified the timestamp is waived.
     *
     * @param waitMillis the time until the timestamp becomes acceptable
     */
    record Untimely(long waitMillis) implements CheckResult {}

    /** The block is permanently invalid. */
    record Invalid(String reason) implements CheckResult {}

    /**
     * The block is certified and its body matches its header, but this node cannot reproduce its execution. The node
     * {@linkplain ConsensusEngine#certifiesHonestExecution rejoins} once the block is final. Until then, check it again
     * periodically, since the cause may be temporary.
     */
    record Unreproduced(String reason) implements CheckResult {}

    /** The parent was not checked or is invalid; check the block again once the parent is valid. */
    record UnknownParent() implements CheckResult {}
}
