package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimDisk;

/** A node crashes while committing a block; the batch is applied entirely or not at all. */
record CrashInCommit() implements Fault {
    @Override
    public String name() {
        return "crash-in-commit";
    }

    @Override
    public void start(FaultInjection injection) {
        injection
                .cluster()
                .crashDuring(
                        injection.number(),
                        SimDisk.Target.COMMIT,
                        injection.random().nextInt(4));
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().disarm();
        injection.cluster().start(injection.number());
    }
}
