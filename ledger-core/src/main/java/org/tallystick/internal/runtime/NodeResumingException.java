package org.tallystick.internal.runtime;

import org.tallystick.model.LedgerException;

/** Ends what was asked of a node that had stopped for lack of code, and now goes on. Nothing has failed: ask again. */
public final class NodeResumingException extends LedgerException {
    private static final long serialVersionUID = 1L;

    public NodeResumingException() {
        super("the node resumes after it lacked code; ask again in a moment");
    }

    /** Whether something thrown is this exception, or wraps it. */
    public static boolean isBehind(Throwable thrown) {
        return thrown instanceof NodeResumingException || thrown.getCause() instanceof NodeResumingException;
    }
}
