package org.tallystick.internal.common.runtime;

import java.time.Duration;

/**
 * Detects a process that does little else than collect garbage, because its heap stays nearly full. The JVM throws no error as long
 * as each collection frees a little. Not thread-safe.
 */
final class GcThrashingDetector {
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final int MAX_COLLECTING_PERCENT = 80;

    private boolean isWindowOpen;
    private long openedAtMillis;
    private long collectingAtOpenMillis;

    /**
     * Adds a sample. Returns whether it ends a window in which the heap was always full, and collections took most of the time.
     *
     * @param nowMillis a monotonic clock
     * @param collectingMillis the total time of all collections so far
     */
    boolean isThrashing(long nowMillis, long collectingMillis, boolean isHeapFull) {
        long elapsed = nowMillis - openedAtMillis;
        if (isHeapFull && isWindowOpen && elapsed < WINDOW.toMillis()) {
            return false;
        }
        boolean isThrashing = isHeapFull
                && isWindowOpen
                && 100 * (collectingMillis - collectingAtOpenMillis) > MAX_COLLECTING_PERCENT * elapsed;
        isWindowOpen = isHeapFull;
        openedAtMillis = nowMillis;
        collectingAtOpenMillis = collectingMillis;
        return isThrashing;
    }
}
