package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A vote journal write is torn and reported as failed; the node is restarted. */
record TornWrite() implements Fault {
    @Override
    public String name() {
        return "torn-write";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().disk().setTearing(true);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().setTearing(false);
        injection.machine().disk().setFailing(false);
        injection.cluster().crash(injection.number());
        injection.cluster().start(injection.number());
    }
}
