package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/**
 * Slows down every write to a disk.
 *
 * @param factor the slowdown factor
 */
record SlowDisk(double factor) implements Fault {
    @Override
    public String name() {
        return "slow-disk";
    }

    @Override
    public double value() {
        return factor;
    }

    @Override
    public void start(FaultInjection injection) {
        injection.machine().disk().setSlowness((int) factor);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().setSlowness(1);
    }
}
