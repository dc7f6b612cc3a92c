package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/**
 * Added message latency.
 *
 * @param millis the mean added delay; it varies from 0.5 to 1.5 times this
 */
record Delay(double millis) implements Fault {
    @Override
    public String name() {
        return "delay";
    }

    @Override
    public double value() {
        return millis;
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        link.addDelay((long) (millis * 5e5), (long) (millis * 1e6));
    }
}
