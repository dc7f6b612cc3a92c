package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/**
 * Messages are reordered.
 *
 * @param millis the maximum jitter
 */
record Reordering(double millis) implements Fault {
    @Override
    public String name() {
        return "reordering";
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
        link.setUnordered(true);
        link.addDelay(0, (long) (millis * 1e6));
    }
}
