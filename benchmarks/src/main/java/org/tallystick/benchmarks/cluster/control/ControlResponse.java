package org.tallystick.benchmarks.cluster.control;

import org.tallystick.api.Rejection;
import org.tallystick.model.Bytes;

/** A node's response to a transaction or query on its control connection. */
public sealed interface ControlResponse {
    /**
     * The transaction is in a final, persisted block.
     *
     * @param succeeded whether the call succeeded
     * @param height the block height
     * @param detail the failure description; empty on success
     */
    record Final(boolean succeeded, long height, String detail) implements ControlResponse {}

    /**
     * A query result.
     *
     * @param height the final height at which the query ran
     * @param encoded the result in the contract's encoding
     */
    record Value(long height, Bytes encoded) implements ControlResponse {}

    /**
     * The node rejected the request.
     *
     * @param reason the reason code
     * @param message the human-readable reason
     */
    record Rejected(Rejection.Reason reason, String message) implements ControlResponse {
        /** Whether the node is currently at capacity. */
        public boolean isBusy() {
            return reason == Rejection.Reason.BUSY
                    || reason == Rejection.Reason.POOL_FULL
                    || reason == Rejection.Reason.SENDER_LIMIT;
        }

        public boolean isTransient() {
            return new Rejection(reason, message).isTransient();
        }
    }

    /** The outcome is unknown. */
    record Indeterminate(String reason) implements ControlResponse {}

    /** The transaction is in the mempool. */
    record Pending() implements ControlResponse {}

    /** The transaction can never become final. */
    record Dropped(String reason) implements ControlResponse {}

    /**
     * The node does not know the transaction.
     *
     * @param headTimestamp the timestamp of the node's last final block; nothing with an earlier valid-until follows
     */
    record Unknown(long headTimestamp) implements ControlResponse {}
}
