package org.tallystick.model;

/**
 * The base of all unchecked exceptions that this library throws or completes futures with, other than those for wrong
 * arguments. The message says what is wrong and what would be right. It is one line, {@linkplain SafeText safe} to print.
 */
public class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public LedgerException(String message) {
        super(SafeText.line(message));
    }

    /** Creates an exception with a message and a cause. */
    public LedgerException(String message, Throwable cause) {
        super(SafeText.line(message), cause);
    }
}
