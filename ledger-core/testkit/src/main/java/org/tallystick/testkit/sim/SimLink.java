package org.tallystick.testkit.sim;

/** A one-way link between two machines, with its latency and faults. May be changed between simulation steps. */
public final class SimLink {
    private static final int LANES = 8;

    private long[] lastArrival;
    private long latency = 200_000;
    private long jitter = 300_000;
    private boolean blocked;
    private double loss;
    private double duplication;
    private boolean unordered;
    private boolean corruptsSync;

    /** Sets the minimum latency and the maximum jitter, in nanoseconds. */
    public void setLatency(long minLatency, long maxJitter) {
        latency = minLatency;
        jitter = maxJitter;
    }

    /** Sets whether the link blocks all traffic. */
    public void setBlocked(boolean isBlocked) {
        blocked = isBlocked;
    }

    /** Sets the loss and duplication probabilities. */
    public void setLoss(double lost, double twice) {
        loss = lost;
        duplication = twice;
    }

    /** Adds an independent loss probability. */
    public void addLoss(double probability) {
        loss = 1 - (1 - loss) * (1 - probability);
    }

    /** Adds a further duplication probability. */
    public void addDuplication(double probability) {
        duplication = 1 - (1 - duplication) * (1 - probability);
    }

    /** Adds a fixed delay and a maximum jitter, in nanoseconds. */
    public void addDelay(long fixedDelay, long maxJitter) {
        latency += fixedDelay;
        jitter += maxJitter;
    }

    /** Sets whether the sender corrupts all non-consensus messages, that is, its chain status and blocks. */
    public void setCorruptsSync(boolean corrupts) {
        corruptsSync = corrupts;
    }

    /** Sets whether messages of the same kind may be reordered, which real transports never do. */
    public void setUnordered(boolean isUnordered) {
        unordered = isUnordered;
    }

    /** Heals all faults; the latency is unchanged. */
    public void heal() {
        blocked = false;
        loss = 0;
        duplication = 0;
        unordered = false;
        corruptsSync = false;
    }

    /** Lets new messages overtake those already in flight. */
    void resetOrder() {
        lastArrival = null;
    }

    boolean isBlocked() {
        return blocked;
    }

    boolean corruptsSync() {
        return corruptsSync;
    }

    double loss() {
        return loss;
    }

    double duplication() {
        return duplication;
    }

    /** The delay of a message without queueing; {@code draw} is from 0 to 1. */
    long delay(double draw) {
        return latency + (long) (draw * jitter);
    }

    /** The arrival time for a given departure time; {@code draw} is from 0 to 1. */
    long arrival(long departure, int lane, double draw) {
        long arrival = departure + delay(draw);
        if (!unordered) {
            if (lastArrival == null) {
                lastArrival = new long[LANES];
            }
            arrival = Math.max(arrival, lastArrival[lane] + 1);
            lastArrival[lane] = arrival;
        }
        return arrival;
    }
}
