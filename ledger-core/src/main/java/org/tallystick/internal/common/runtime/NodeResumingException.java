package org.tallystick.internal.common.runtime;

import org.tallystick.model.LedgerException;

/** Fails requests to a node that had stopped for missing code and is now resuming. The request can be retried. */
public final class NodeResumingException extends LedgerException {
    private static final long serialVersionUID = 1L;

    public NodeResumingException() {
        super("the node is resuming after missing code; retry shortly");
    }

    /** Returns whether a throwable is, or wraps, this exception. */
    public static boolean isCauseOf(Throwable thrown) {
        return thrown instanceof NodeResumingException || thrown.getCause() instanceof NodeResumingException;
    }
}
