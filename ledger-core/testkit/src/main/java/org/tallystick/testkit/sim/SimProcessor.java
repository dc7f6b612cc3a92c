package org.tallystick.testkit.sim;

/**
 * The cores of one simulated machine. A task runs on the core with the least backlog, after that backlog. A task that waits for
 * the disk does not occupy its core.
 */
final class SimProcessor {
    private final long[] busyUntil;
    private int core;

    SimProcessor(int cores) {
        busyUntil = new long[cores];
    }

    /** Selects the core for the next task. */
    void startTask() {
        for (int other = 0; other < busyUntil.length; other++) {
            if (busyUntil[other] < busyUntil[core]) {
                core = other;
            }
        }
    }

    /**
     * Adds work to the current task's core, and returns when it is complete.
     *
     * @param taskStart when the task started
     * @param taskTime the time that the task has reached
     */
    long work(long taskStart, long taskTime, long nanos) {
        busyUntil[core] = Math.max(busyUntil[core], taskStart) + nanos;
        return Math.max(taskTime + nanos, busyUntil[core]);
    }
}
