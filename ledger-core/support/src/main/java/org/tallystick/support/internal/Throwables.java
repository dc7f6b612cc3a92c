package org.tallystick.support.internal;

import java.util.concurrent.CompletionException;

/** Helpers for reporting exceptions. */
public final class Throwables {
    private static final int MAX_CAUSES = 8;

    private Throwables() {}

    /** Returns the cause of a {@link CompletionException}, and any other failure itself. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /**
     * Returns whether a failure is an {@link OutOfMemoryError}, or an exception of the JDK that wraps one. Needs no memory, and runs
     * no code of an application or a contract.
     */
    public static boolean isOutOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null && cause.getClass().getClassLoader() == null; i++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
