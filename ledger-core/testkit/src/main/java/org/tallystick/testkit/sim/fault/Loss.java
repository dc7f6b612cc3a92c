package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/**
 * Messages are lost.
 *
 * @param probability the probability per message
 */
record Loss(double probability) implements Fault {
    @Override
    public String name() {
        return "loss";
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
        link.addLoss(probability);
    }
}
