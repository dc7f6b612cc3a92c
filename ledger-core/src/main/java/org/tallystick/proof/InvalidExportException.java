package org.tallystick.proof;

import org.tallystick.model.LedgerException;

/**
 * An export of a log is damaged, is not proven, or does not extend a kept head. The message names the position or the reason.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Ask for a new export. If that is refused too, keep both files as evidence.
 */
public final class InvalidExportException extends LedgerException {
    private static final long serialVersionUID = 1L;

    private final VerificationResult.Reason reason;

    InvalidExportException(VerificationResult.Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /**
     * Returns the kind of problem: {@code UNREADABLE} for a damaged file, {@code BAD_CLAIM} for another log or range,
     * {@code CONTRADICTION} for rewritten entries, or the reason why the verifier has rejected the export's proof.
     */
    public VerificationResult.Reason reason() {
        return reason;
    }
}
