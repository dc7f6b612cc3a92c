package org.tallystick.internal.common.contract;

/** Cause of a failed deposit that another custodian has already stored. That custodian retains its copy until the deposit expires. */
public final class CopiesLeftException extends Exception {
    /** Creates the exception without a stack trace. */
    public CopiesLeftException() {
        super("another custodian has a copy", null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }

    /** Whether this exception type occurs in a failure's cause chain. */
    public static boolean isCauseOf(Throwable failure) {
        return failure != null && (failure instanceof CopiesLeftException || isCauseOf(failure.getCause()));
    }
}
