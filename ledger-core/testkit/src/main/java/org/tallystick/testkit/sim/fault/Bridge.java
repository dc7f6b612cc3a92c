package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** A partition whose two sides are connected only through the target machine. */
record Bridge() implements Fault {
    @Override
    public String name() {
        return "bridge";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        if (injection.separates(from, to) && from != injection.number() && to != injection.number()) {
            link.setBlocked(true);
        }
    }
}
