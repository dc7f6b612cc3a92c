package org.tallystick.internal.brake;

/**
 * Stops the code of a contract at a limit of the {@link Brake}. An Error, since another node may count differently: it is
 * never the outcome of a transaction. Its stack trace is text only, so it keeps no class loader alive.
 */
public final class BrakeError extends Error {
    /** How the name of a class loader of contracts begins. */
    public static final String LOADER_PREFIX = "contract-";

    private static final long serialVersionUID = 1L;

    private BrakeError(String message, StackTraceElement[] trace) {
        super(message);
        setStackTrace(trace);
    }

    /** Names the innermost line of a contract on this thread's stack. */
    static BrakeError here(String reason) {
        StackTraceElement[] trace = new Throwable().getStackTrace();
        for (StackTraceElement frame : trace) {
            if (String.valueOf(frame.getClassLoaderName()).startsWith(LOADER_PREFIX)) {
                return new BrakeError(reason + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")", trace);
            }
        }
        return new BrakeError(reason, trace);
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it changes nothing
    public Throwable fillInStackTrace() {
        return this;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // callers of a contract read it, and need no name of a class
    public String toString() {
        return getMessage();
    }
}
