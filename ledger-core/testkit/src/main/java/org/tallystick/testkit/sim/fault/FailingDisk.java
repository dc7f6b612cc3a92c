package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** All writes to a disk fail for a time. Its node restarts when the disk works again. */
record FailingDisk() implements Fault {
    @Override
    public String name() {
        return "failing-disk";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().disk().setFailing(true);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().setFailing(false);
        injection.cluster().crash(injection.number());
        injection.cluster().start(injection.number());
    }
}
