package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimDisk;

/** A node crashes while writing its vote journal: before, during or after the sync of a vote. */
record CrashInSync() implements Fault {
    @Override
    public String name() {
        return "crash-in-sync";
    }

    @Override
    public void start(FaultInjection injection) {
        injection
                .cluster()
                .crashDuring(
                        injection.number(),
                        SimDisk.Target.JOURNAL,
                        injection.random().nextInt(4));
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().disarm();
        injection.cluster().start(injection.number());
    }
}
