package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** Splits the machines into two groups that cannot reach each other. */
record Partition() implements Fault {
    @Override
    public String name() {
        return "partition";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        if (injection.separates(from, to)) {
            link.setBlocked(true);
        }
    }
}
