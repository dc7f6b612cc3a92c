package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** The target machine serves bad data to syncing peers: false heights, corrupt blocks and stale responses. */
record LyingSync() implements Fault {
    @Override
    public String name() {
        return "lying-sync";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        if (from == injection.number()) {
            link.setCorruptsSync(true);
        }
    }
}
