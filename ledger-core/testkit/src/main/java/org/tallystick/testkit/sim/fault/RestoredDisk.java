package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A whole machine is rolled back to the start of the fault, including its signing watermark. It counts towards f. */
record RestoredDisk() implements Fault {
    @Override
    public String name() {
        return "rolled-back-disk";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().backUp(injection.number());
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().restore(injection.number());
        injection.cluster().start(injection.number());
    }
}
