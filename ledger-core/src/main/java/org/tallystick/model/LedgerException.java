package org.tallystick.model;

import org.jspecify.annotations.Nullable;

/**
 * Base class of all unchecked exceptions that this library throws or completes futures with, except those for invalid
 * arguments. The message describes the problem and what was expected, in a single line that is {@linkplain SafeText safe} to
 * print.
 *
 * <p>Retry: depends on the subclass.
 *
 * <p>Remedy: Follow the message.
 */
public class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public LedgerException(String message) {
        super(SafeText.line(message));
    }

    /** Creates an exception with a message and a cause. */
    public LedgerException(String message, @Nullable Throwable cause) {
        super(SafeText.line(message), cause);
    }
}
