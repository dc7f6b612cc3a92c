package org.tallystick.testkit.sim;

/**
 * A scheduled, temporary fault.
 *
 * @param fault the fault to inject
 * @param atHeight the chain height that triggers it
 * @param delay nanoseconds from that height to its start
 * @param duration how long it lasts, in nanoseconds
 * @param machine the target, if the fault has one
 * @param seed the seed for its random choices
 */
public record SimFault(Fault fault, long atHeight, long delay, long duration, int machine, long seed) {
    /** Returns a copy with another fault. */
    public SimFault with(Fault other) {
        return new SimFault(other, atHeight, delay, duration, machine, seed);
    }

    /** Returns a copy with another duration. */
    public SimFault withDuration(long nanos) {
        return new SimFault(fault, atHeight, delay, nanos, machine, seed);
    }
}
