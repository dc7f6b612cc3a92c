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
        /** The transaction cannot be encoded or decoded, or offers a fee on a ledger without fees. */
        MALFORMED,
        /** The transaction exceeds the ledger's size limit. */
        TOO_LARGE,
        /** The chain id belongs to a different ledger. */
        WRONG_CHAIN,
        /** A signature is invalid. */
        BAD_SIGNATURE,
        /** The signers do not match those the account requires. */
        WRONG_SIGNERS,
        /** The network is closed or hybrid, and no gatekeeper has admitted the account. */
        NOT_ADMITTED,
        /** The valid-until time has passed. */
        EXPIRED,
        /** The valid-until time is further in the future than the ledger's parameters allow. */
        VALID_TOO_LONG,
        /** The sequence number has already been used. */
        SEQUENCE_USED,
        /** The sequence number is too far ahead of the next expected one. */
        SEQUENCE_TOO_HIGH,
        /** A pending transaction has the same lane and sequence number, and this one does not outbid it. */
        SEQUENCE_TAKEN,
        /** The lane number exceeds the ledger's limit. */
        LANE_TOO_HIGH,
        /** It requests more resource units than the ledger's parameters allow. */
        RESOURCE_LIMIT,
        /** The contract does not exist on this ledger. */
        UNKNOWN_CONTRACT,
        /** The contract cannot decode the call. */
        BAD_CALL,
        /** The mempool is full; retry later. */
        POOL_FULL,
        /** The sender has too many pending transactions; retry later. */
        SENDER_LIMIT,
        /** The node is overloaded, or the sender has exceeded a per-minute rate limit; retry later. */
        BUSY,
        /** The node is not accepting transactions in its current state; see {@link Ledger#health()}. */
        NOT_RUNNING,
        /** The sender or its organisation has exhausted its quota, which refills over a day. */
        QUOTA_EXCEEDED,
        /** The fee is missing or too low for the current price, or that price exceeds the client's own limit. */
        FEE_TOO_LOW,
        /** The paying account's balance does not cover the fee. */
        INSUFFICIENT_FUNDS
    }

    /** Returns whether the rejection is retryable: the same transaction may be accepted within seconds. */
    public boolean isTransient() {
        return switch (reason) {
            case POOL_FULL, SENDER_LIMIT, BUSY, NOT_RUNNING, SEQUENCE_TOO_HIGH, SEQUENCE_TAKEN -> true;
            default -> false;
        };
    }
}
