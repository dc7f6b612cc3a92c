package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A disk is replaced by an empty one. The validator loses its votes and its signing watermark. */
record LostDisk() implements Fault {
    @Override
    public String name() {
        return "lost-disk";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().wipe(injection.number());
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().start(injection.number());
    }
}
