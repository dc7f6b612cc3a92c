package org.tallystick.internal.limiter;

import java.util.Objects;

/**
 * Lets contract code read the messages that it gave to exceptions, but not those of the JDK, which differ between versions.
 * Requires an active limiter.
 */
public final class ExceptionMessages {
    /** Covered by the fixed price of an exception. The price cannot depend on the length of a message of the JDK. */
    private static final int MAX_COPIED_CHARACTERS = 200;

    private ExceptionMessages() {}

    /** For {@link RuntimeException#RuntimeException(Throwable)}. */
    public static RuntimeException newRuntimeException(Throwable cause) {
        return new RuntimeException(summaryOf(cause), cause);
    }

    /** For {@link IllegalStateException#IllegalStateException(Throwable)}. */
    public static IllegalStateException newIllegalStateException(Throwable cause) {
        return new IllegalStateException(summaryOf(cause), cause);
    }

    /** Plain Java copies the whole message of a cause. Contract code cannot read the result. */
    private static String summaryOf(Throwable cause) {
        if (cause == null) {
            return null;
        }
        // The library's checked exceptions escape their whole message on every request.
        String message = cause instanceof RuntimeException ? String.valueOf(cause.getMessage()) : "see the cause";
        return cause.getClass().getName() + ": "
                + message.substring(0, Math.min(message.length(), MAX_COPIED_CHARACTERS));
    }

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

    /**
     * For {@link Throwable#addSuppressed}, whose effect contract code cannot read. The JDK's method throws if both are one object,
     * which depends on the JIT compiler for the exceptions that the JVM creates.
     */
    public static void addSuppressed(Throwable thrown, Throwable suppressed) {
        Objects.requireNonNull(thrown);
        Objects.requireNonNull(suppressed);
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
