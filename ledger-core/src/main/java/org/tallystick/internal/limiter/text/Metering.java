package org.tallystick.internal.limiter.text;

import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;

/** Charges this thread's {@link ExecutionLimiter} for the work of a substitute. */
final class Metering {
    private Metering() {}

    static void steps(long steps) {
        ExecutionLimiter.current().step((int) Math.min(steps, Integer.MAX_VALUE));
    }

    static void allocate(long bytes) {
        ExecutionLimiter.current().allocate(bytes);
    }

    /** See {@link ExecutionLimiter#unsupported}. */
    static ExecutionLimitError unsupported(String reason) {
        return ExecutionLimiter.current().unsupported(reason);
    }
}
