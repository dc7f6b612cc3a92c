package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.SimLink;

/** The machines fall into two groups that do not reach each other. */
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
