package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimBurst;

/**
 * Bandwidth-limited uplinks on all machines, and a burst of large calls.
 *
 * @param kilobits the capacity of each uplink, in kbit/s
 */
record SlowLinks(double kilobits) implements Fault {
    @Override
    public String name() {
        return "slow-links";
    }

    @Override
    public double value() {
        return kilobits;
    }

    @Override
    public void start(FaultInjection injection) {
        SimBurst.throttle(injection.cluster(), kilobits);
        SimBurst.start(injection.cluster(), injection.number());
    }

    @Override
    public void end(FaultInjection injection) {
        SimBurst.throttle(injection.cluster(), 0);
    }
}
