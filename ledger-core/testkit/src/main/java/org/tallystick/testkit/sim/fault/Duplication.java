package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/**
 * Messages arrive twice.
 *
 * @param probability the probability per message
 */
record Duplication(double probability) implements Fault {
    @Override
    public String name() {
        return "duplication";
    }

    @Override
    public double value() {
        return probability;
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        link.addDuplication(probability);
    }
}
