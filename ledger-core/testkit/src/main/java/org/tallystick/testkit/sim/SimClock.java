package org.tallystick.testkit.sim;

/** A machine's wall clock: simulated time with configurable offset and drift. Survives node restarts. */
public final class SimClock {
    /** The wall clock at the beginning of simulated time, in milliseconds. */
    public static final long EPOCH_MS = 1_800_000_000_000L;

    private static final long RUNNING = -1;

    private long offsetMillis;
    private double drift;
    private long frozenAt = RUNNING;
    private boolean tampered;

    /** Sets the clock's offset ahead of true time; the clock may jump in either direction. */
    public void setOffset(long millis) {
        offsetMillis = millis;
        tampered = true;
    }

    /** Sets the drift in seconds per second, applied from the start of simulated time. */
    public void setDrift(double gain) {
        drift = gain;
    }

    /** Stops the clock at a simulated time. */
    public void freeze(long nanos) {
        frozenAt = nanos;
        tampered = true;
    }

    /** Resumes a frozen clock at the true time. */
    public void thaw() {
        frozenAt = RUNNING;
    }

    /** Corrects the clock; its drift is unchanged. */
    public void heal() {
        offsetMillis = 0;
        thaw();
    }

    /** Whether the clock has ever deviated from true time, ignoring drift. */
    public boolean wasWrong() {
        return tampered;
    }

    /** Returns the clock reading at a simulated time. */
    public long millisAt(long nanos) {
        long trueMillis = (frozenAt == RUNNING ? nanos : frozenAt) / 1_000_000;
        return EPOCH_MS + trueMillis + offsetMillis + (long) (trueMillis * drift);
    }
}
