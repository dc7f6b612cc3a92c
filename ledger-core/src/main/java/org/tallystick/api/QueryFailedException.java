package org.tallystick.api;

import org.jspecify.annotations.Nullable;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.support.Experimental;

/**
 * A contract threw an exception in a query, which is a bug in the contract and not an answer. On a node, the cause is that
 * exception. A gateway logs it, and does not send its message to the client.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Fix the contract.
 */
@Experimental
public final class QueryFailedException extends LedgerException {
    /** The code with which the gateway and the CLI report it; the same as for a call that throws. */
    public static final String CODE = Outcome.Cause.EXCEPTION.name();

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param cause null if it is not known
     */
    public QueryFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
