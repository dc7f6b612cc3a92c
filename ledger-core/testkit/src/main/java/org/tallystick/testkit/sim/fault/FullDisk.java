package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A disk fills up after a few more writes. When the fault ends, space is freed and the node is restarted. */
record FullDisk() implements Fault {
    @Override
    public String name() {
        return "full-disk";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().disk().setRemainingWrites(injection.random().nextInt(20));
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().setRemainingWrites(Long.MAX_VALUE);
        injection.cluster().crash(injection.number());
        injection.cluster().start(injection.number());
    }
}
