package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A node crashes, and is restarted when the fault ends. */
record Crash() implements Fault {
    @Override
    public String name() {
        return "crash";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().crash(injection.number());
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().start(injection.number());
    }
}
