package org.tallystick.codec;

import org.jspecify.annotations.Nullable;
import org.tallystick.model.SafeText;

/**
 * Thrown for input that is not a canonical encoding. The message says what is wrong, and where; it is safe to print.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Obtain an intact copy of the input.
 */
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedException(String message) {
        super(message);
    }

    public MalformedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the message as one line that is safe to print. */
    @Override
    public String getMessage() {
        return SafeText.line(super.getMessage()); // only here, since a contract does not pay for the escaping
    }
}
