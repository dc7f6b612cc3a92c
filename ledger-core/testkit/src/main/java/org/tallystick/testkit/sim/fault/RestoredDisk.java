package org.tallystick.testkit.sim.fault;

/** A disk is rolled back to its state at the start of the fault. The validator loses its votes. */
record RestoredDisk() implements Fault {
    @Override
    public String name() {
        return "rolled-back-disk";
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().backUp(injection.number());
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().restore(injection.number());
        injection.cluster().start(injection.number());
    }
}
