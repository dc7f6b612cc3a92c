package org.tallystick.internal.limiter;

/**
 * Lets contract code read the messages that it gave to exceptions, but not those of the JDK, which differ between versions.
 * Requires an active limiter.
 */
public final class ExceptionMessages {
    private ExceptionMessages() {}

    /** Called with the message for a new exception. Returns a copy, whose identity no message of the JDK can have. */
    @SuppressWarnings("StringConstructor") // the copy shares the characters
    public static String register(String message) {
        if (message == null) {
            return null;
        }
        String copy = new String(message);
        ExecutionLimiter.current().ownMessages().add(copy);
        return copy;
    }

    /** For {@link Throwable#getMessage}. */
    public static String getMessage(Throwable thrown) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        String message = thrown.getMessage();
        if (!limiter.ownMessages().contains(message)) {
            throw limiter.unsupported(
                    "reads the message of an exception to which it did not give one, and which can differ "
                            + "between nodes; use a text of your own");
        }
        return message;
    }
}
