package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** The target machine can send but not receive, or the reverse. */
record OneWay() implements Fault {
    @Override
    public String name() {
        return "one-way";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        boolean deaf = injection.random().nextBoolean();
        if ((deaf ? to : from) == injection.number()) {
            link.setBlocked(true);
        }
    }
}
