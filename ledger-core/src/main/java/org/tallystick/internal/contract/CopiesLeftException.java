package org.tallystick.internal.contract;

/** The cause of a deposit's failure when another holder has stored it. That holder keeps its copy until the deposit lapses. */
public final class CopiesLeftException extends Exception {
    /** Has no stack trace. */
    public CopiesLeftException() {
        super("another holder has a copy", null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }

    /** Whether a failure has this among its causes. */
    public static boolean isCauseOf(Throwable failure) {
        return failure != null && (failure instanceof CopiesLeftException || isCauseOf(failure.getCause()));
    }
}
