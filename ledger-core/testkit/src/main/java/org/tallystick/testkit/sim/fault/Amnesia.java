package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A disk that ignores fsync: a crash loses the newest vote journal records. The signing watermark is intact. */
record Amnesia() implements Fault {
    @Override
    public String name() {
        return "amnesia";
    }

    @Override
    public void start(FaultInjection injection) {
        injection
                .cluster()
                .truncateJournal(injection.number(), 1 + injection.random().nextInt(6));
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().start(injection.number());
    }
}
