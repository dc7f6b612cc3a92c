package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * A write is not known to be final. {@link #result()} says whether it was rejected, dropped or is indeterminate.
 *
 * <p>Retry: if the rejection is transient; with the same idempotency key, if the result is indeterminate.
 *
 * <p>Remedy: Inspect the result. Without an idempotency key, do not repeat a call whose outcome is unknown.
 */
public final class SubmitException extends LedgerException {
    private static final long serialVersionUID = 1L;

    private final transient SubmitResult result;

    /** Creates the exception from a submission result. */
    public SubmitException(SubmitResult result) {
        super(describe(result));
        this.result = result;
    }

    private static String describe(SubmitResult result) {
        if (result instanceof SubmitResult.Rejected rejected) {
            Rejection why = rejected.rejection();
            return "the transaction was rejected, " + why.reason() + ": " + why.message();
        } else if (result instanceof SubmitResult.Dropped dropped) {
            return "transaction " + dropped.transactionId() + " was dropped: " + dropped.reason();
        }
        return result instanceof SubmitResult.Indeterminate unknown
                ? "the outcome of transaction " + unknown.transactionId() + " is unknown: " + unknown.reason()
                : result.toString();
    }

    /** The result of the submission; null only after Java serialization. */
    public SubmitResult result() {
        return result;
    }
}
