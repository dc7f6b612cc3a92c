package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** A frozen clock. */
record ClockFreeze() implements Fault {
    @Override
    public String name() {
        return "clock-freeze";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().clock().freeze(injection.cluster().scheduler().now());
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().clock().thaw();
    }
}
