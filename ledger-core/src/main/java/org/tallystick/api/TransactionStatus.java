package org.tallystick.api;

import org.tallystick.model.Receipt;

/** The status of a transaction on one node. */
public sealed interface TransactionStatus {
    /** The transaction is in a final block. */
    record Final(Receipt receipt) implements TransactionStatus {}

    /** The transaction is pending and may become final. */
    record Pending() implements TransactionStatus {}

    /**
     * It can never become final: it has expired, or its sequence number is taken. Reported only while the node caches that
     * status.
     */
    record Dropped(String reason) implements TransactionStatus {}

    /**
     * The transaction is unknown to this node. It can still become final through another node until the chain head passes its
     * valid-until time. It may also be in a final block that this node does not retain ({@link Retention}), in which case
     * {@link LedgerState#nextSequence} is greater than its sequence number.
     */
    record Unknown() implements TransactionStatus {}
}
