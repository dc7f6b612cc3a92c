package org.tallystick.testkit.sim.fault;

import java.util.SplittableRandom;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimMachine;

/** All nodes crash simultaneously, and restart one by one within three seconds after the fault ends. */
record PowerCut() implements Fault {
    @Override
    public String name() {
        return "power-cut";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().machines().forEach(each -> injection.cluster().crash(each.number()));
    }

    @Override
    public void end(FaultInjection injection) {
        SplittableRandom random = injection.random();
        for (SimMachine machine : injection.cluster().machines()) {
            injection
                    .cluster()
                    .scheduler()
                    .after(
                            random.nextLong(3_000_000_000L),
                            () -> injection.cluster().start(machine.number()));
        }
    }
}
