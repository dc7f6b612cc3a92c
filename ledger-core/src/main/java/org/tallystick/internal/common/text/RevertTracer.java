package org.tallystick.internal.common.text;

import java.util.Optional;

/**
 * Makes reverts record a stack trace, for the test harness and development mode. Elsewhere a revert is a regular outcome, and
 * does not walk the stack. A stack trace is not metered, and contract code cannot read it. Not thread-safe.
 */
public final class RevertTracer {
    /** Set only for the duration of {@link #run}. */
    private static final ThreadLocal<RevertTracer> CURRENT = new ThreadLocal<>();

    private Exception lastPropagated;

    /** A task that may run contract code. */
    @FunctionalInterface
    public interface Task<T, E extends Exception> {
        /** Runs the task. */
        T run() throws E;
    }

    /** Runs a task on this thread under this tracer. Tracers do not nest. */
    public <T, E extends Exception> T run(Task<T, E> task) throws E {
        CURRENT.set(this);
        try {
            return task.run();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the revert that last left a handler, even if a calling contract has then caught it. */
    public Optional<Exception> lastPropagated() {
        return Optional.ofNullable(lastPropagated);
    }

    /** Returns whether this thread runs under a tracer. */
    public static boolean isActive() {
        return current() != null;
    }

    /** Returns a revert that replaces an exception. Under a tracer, it gets the stack trace of the exception's root cause. */
    public static <T extends Exception> T replacing(Throwable replaced, T revert) {
        RevertTracer tracer = current();
        if (tracer != null) {
            Throwable origin = replaced;
            while (origin.getCause() != null && origin.getCause().getStackTrace().length > 0) {
                origin = origin.getCause();
            }
            revert.setStackTrace(origin.getStackTrace());
            tracer.lastPropagated = revert;
        }
        return revert;
    }

    private static RevertTracer current() {
        RevertTracer tracer = CURRENT.get();
        if (tracer == null) {
            CURRENT.remove();
        }
        return tracer;
    }
}
