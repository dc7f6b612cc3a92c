package org.tallystick.client;

import org.tallystick.model.LedgerException;

/**
 * No gateway has served a request. The message names each gateway that was tried, and its last failure. A call fails with this
 * exception only if no gateway has accepted its transaction; otherwise its result is indeterminate.
 *
 * <p>Retry: yes.
 *
 * <p>Remedy: Check the addresses, and the failure of each gateway in the message.
 */
public final class GatewayException extends LedgerException {
    private static final long serialVersionUID = 1L;

    static final String UNVERIFIABLE = "UNVERIFIABLE";

    private final String reason;
    private final boolean isRetryable;

    GatewayException(String reason, String message, boolean isRetryable) {
        super(message);
        this.reason = reason;
        this.isRetryable = isRetryable;
    }

    /** The failure of a read that cannot be proven. */
    static GatewayException unprovable(String reason, String why, boolean isRetryable) {
        return new GatewayException(
                reason,
                "the read cannot be verified: " + why
                        + ". To believe a gateway's answers without a proof, see RemoteLedger.Builder.unverifiedReads()",
                isRetryable);
    }

    /** The failure of a client that has valid proofs of two branches. */
    static GatewayException fork(String evidence) {
        return new GatewayException(
                "FORK",
                "the gateways prove different branches of the ledger: " + evidence
                        + "; build the client from a member's current trust file, with RemoteLedger.builder",
                false);
    }

    /**
     * Returns the code of the last failure: a gateway's own, such as {@code MissingRole} or {@code BEHIND}, or one of
     * {@code UNREACHABLE}, {@code TIMEOUT}, {@code WRONG_CHAIN}, {@code INVALID_RESPONSE}, {@code UNVERIFIABLE} and
     * {@code FORK}.
     */
    public String reason() {
        return reason;
    }

    /** Returns true if the request timed out while a gateway was unavailable, and false if every gateway has refused it. */
    public boolean isRetryable() {
        return isRetryable;
    }

    /** Whether a subscription waits for it to pass. A proxy without a backend may respond with any status, or with a page. */
    boolean isOutage() {
        return isRetryable || AttemptFailure.isProxyOutage(reason) || reason.equals(AttemptFailure.INVALID_RESPONSE);
    }
}
