package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A machine freezes, as in a long garbage collection pause, and then resumes. */
record Pause() implements Fault {
    @Override
    public String name() {
        return "pause";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().pause(injection.duration());
    }
}
