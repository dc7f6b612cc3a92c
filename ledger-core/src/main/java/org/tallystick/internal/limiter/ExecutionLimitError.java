package org.tallystick.internal.limiter;

/**
 * Aborts contract code that exceeds a limit of the {@link ExecutionLimiter}. It is an Error, so that contract code cannot
 * catch it. Its stack trace is text only, so it does not retain a class loader.
 */
public final class ExecutionLimitError extends Error {
    /** Name prefix of contract class loaders. */
    public static final String LOADER_PREFIX = "contract-";

    private static final long serialVersionUID = 1L;

    private ExecutionLimitError(String message, StackTraceElement[] trace) {
        super(message);
        setStackTrace(trace);
    }

    /** Creates an error that names the innermost contract line on this thread's stack. */
    static ExecutionLimitError atCurrentLine(String reason) {
        StackTraceElement[] trace = new Throwable().getStackTrace();
        for (StackTraceElement frame : trace) {
            if (frame.getLineNumber() >= 0
                    && String.valueOf(frame.getClassLoaderName()).startsWith(LOADER_PREFIX)) {
                return new ExecutionLimitError(
                        reason + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")", trace);
            }
        }
        return new ExecutionLimitError(reason, trace);
    }

    ExecutionLimitError causedBy(Throwable cause) {
        initCause(cause);
        return this;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it changes nothing
    public Throwable fillInStackTrace() {
        return this;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // shown to contract callers, who do not need the class name
    public String toString() {
        return getMessage();
    }
}
