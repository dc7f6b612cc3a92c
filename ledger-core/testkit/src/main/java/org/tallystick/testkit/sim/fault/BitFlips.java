package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** Bit rot: a read detects corruption, the node stops, and its disk is replaced. The validator loses its votes. */
record BitFlips() implements Fault {
    @Override
    public String name() {
        return "bit-flips";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().disk().setCorrupt(true);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().wipe(injection.number());
        injection.machine().disk().setCorrupt(false);
        injection.cluster().start(injection.number());
    }
}
