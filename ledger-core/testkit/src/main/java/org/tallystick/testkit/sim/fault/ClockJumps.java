package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/**
 * A clock that jumps forwards and backwards.
 *
 * @param seconds at most, in either direction
 */
record ClockJumps(double seconds) implements Fault {
    @Override
    public String name() {
        return "clock-jumps";
    }

    @Override
    public double value() {
        return seconds;
    }

    @Override
    public void start(FaultInjection injection) {
        jump(injection);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().clock().setOffset(0);
    }

    private void jump(FaultInjection injection) {
        long max = Math.max(1, (long) (seconds * 1e3));
        injection.machine().clock().setOffset(injection.randomNow().nextLong(-max, max));
        injection.later(1 + injection.randomNow().nextLong(1_000_000_000), () -> jump(injection));
    }
}
