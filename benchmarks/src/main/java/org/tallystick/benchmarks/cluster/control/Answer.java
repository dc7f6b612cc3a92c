package org.tallystick.benchmarks.cluster.control;

import org.tallystick.api.Rejection;
import org.tallystick.model.Bytes;

/** What a node says about a transaction or a query, over its control connection. */
public sealed interface Answer {
    /**
     * It is in a final block on the node's disk.
     *
     * @param succeeded whether the contract did what was asked
     * @param height the block
     * @param detail how it ended, for people; empty when it succeeded
     */
    record Final(boolean succeeded, long height, String detail) implements Answer {}

    /**
     * The answer to a query.
     *
     * @param height the final block after which it holds
     * @param encoded in the contract's encoding
     */
    record Value(long height, Bytes encoded) implements Answer {}

    /**
     * The node does not take it.
     *
     * @param reason why
     * @param message the same for people
     */
    record Rejected(Rejection.Reason reason, String message) implements Answer {
        /** Whether the node has no room for it now. */
        public boolean isBusy() {
            return reason == Rejection.Reason.BUSY
                    || reason == Rejection.Reason.POOL_FULL
                    || reason == Rejection.Reason.SENDER_LIMIT;
        }

        public boolean isTransient() {
            return new Rejection(reason, message).isTransient();
        }
    }

    /** The node cannot say. */
    record Indeterminate(String reason) implements Answer {}

    /** The node holds it. */
    record Pending() implements Answer {}

    /** It can never become final. */
    record Dropped(String reason) implements Answer {}

    /**
     * The node does not know it.
     *
     * @param headTimestamp the timestamp of the node's last final block; nothing with an earlier valid-until follows
     */
    record Unknown(long headTimestamp) implements Answer {}
}
