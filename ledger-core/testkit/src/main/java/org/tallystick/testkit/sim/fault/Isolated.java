package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** The target machine is isolated in both directions. */
record Isolated() implements Fault {
    @Override
    public String name() {
        return "isolated";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        if (from == injection.number() || to == injection.number()) {
            link.setBlocked(true);
        }
    }
}
