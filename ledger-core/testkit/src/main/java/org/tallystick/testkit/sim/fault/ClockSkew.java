package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/**
 * A clock is ahead or behind.
 *
 * @param seconds the size of the skew
 */
record ClockSkew(double seconds) implements Fault {
    @Override
    public String name() {
        return "clock-skew";
    }

    @Override
    public double value() {
        return seconds;
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().clock().setOffset((long)
                (injection.random().nextBoolean() ? seconds * 1e3 : -seconds * 1e3));
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().clock().setOffset(0);
    }
}
