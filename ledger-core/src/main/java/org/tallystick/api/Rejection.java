package org.tallystick.api;

import org.tallystick.model.SafeText;

/**
 * The reason why a node rejects a transaction.
 *
 * @param reason a machine-readable code
 * @param message a human-readable description of the problem and the remedy
 */
public record Rejection(Reason reason, String message) {
    /** Sanitises the message to one printable line, since it may echo parts of the transaction. */
    public Rejection {
        message = SafeText.line(message);
    }

    /** The reason for a rejection. */
    public enum Reason {
        /** It cannot be encoded or decoded, or offers a fee on a ledger without fees. */
        MALFORMED,
        /** It is larger than the ledger's parameters allow. */
        TOO_LARGE,
        /** Its chain id is that of another ledger. */
        WRONG_CHAIN,
        /** A signature does not verify. */
        BAD_SIGNATURE,
        /** The signatures are not those that the account needs. */
        WRONG_SIGNERS,
        /** The network is closed or hybrid, and no gatekeeper has admitted the account. */
        NOT_ADMITTED,
        /** Its valid-until time has passed. */
        EXPIRED,
        /** Its valid-until time lies further ahead than the ledger's parameters allow. */
        VALID_TOO_LONG,
        /** Its sequence number has been used. */
        SEQUENCE_USED,
        /** Its sequence number is too far ahead of what the ledger expects. */
        SEQUENCE_TOO_HIGH,
        /** Another transaction with its lane and sequence number is pending, and this one does not outbid it. */
        SEQUENCE_TAKEN,
        /** Its lane number is beyond what the ledger's parameters allow. */
        LANE_TOO_HIGH,
        /** It requests more resource units than the ledger's parameters allow. */
        RESOURCE_LIMIT,
        /** The ledger lists no such contract. */
        UNKNOWN_CONTRACT,
        /** The contract cannot decode the call. */
        BAD_CALL,
        /** The mempool is full; retry later. */
        POOL_FULL,
        /** Too many transactions of this sender are pending; retry later. */
        SENDER_LIMIT,
        /** The node is overloaded, or the sender has exceeded a per-minute rate limit; retry later. */
        BUSY,
        /** The node accepts no transactions in its current state; see {@link Ledger#health()}. */
        NOT_RUNNING,
        /** The sender or its organisation has exhausted its quota, which refills over a day. */
        QUOTA_EXCEEDED,
        /** It offers no fee, or too little for the present price; or that price is above the client's own limit. */
        FEE_TOO_LOW,
        /** The balance of the account that would pay does not cover the fee. */
        INSUFFICIENT_FUNDS
    }

    /** Whether the same transaction may be accepted within seconds, so that a retry makes sense. */
    public boolean isTransient() {
        return switch (reason) {
            case POOL_FULL, SENDER_LIMIT, BUSY, NOT_RUNNING, SEQUENCE_TOO_HIGH, SEQUENCE_TAKEN -> true;
            default -> false;
        };
    }
}
