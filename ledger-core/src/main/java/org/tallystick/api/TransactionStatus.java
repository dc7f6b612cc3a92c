package org.tallystick.api;

import org.tallystick.model.Receipt;

/** The status of a transaction on one node. */
public sealed interface TransactionStatus {
    /** It is in a final block. */
    record Final(Receipt receipt) implements TransactionStatus {}

    /** It is pending and may become final. */
    record Pending() implements TransactionStatus {}

    /**
     * It can never become final: it has expired, or its sequence number is taken. Reported only while the node caches that
     * status.
     */
    record Dropped(String reason) implements TransactionStatus {}

    /**
     * This node does not know it. Until the chain's head is later than its valid-until time, it can become final through
     * another node. It may also be in a final block that this node does not keep ({@link Retention}); then {@link
     * LedgerState#nextSequence} is above its sequence number.
     */
    record Unknown() implements TransactionStatus {}
}
