package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** A partition that comes and goes, several times a second. */
record Flapping() implements Fault {
    @Override
    public String name() {
        return "flapping";
    }

    @Override
    public void start(FaultInjection injection) {
        flap(injection);
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        boolean now = injection.cluster().scheduler().now() / 100_000_000 % 2 == 0;
        if (now && injection.separates(from, to)) {
            link.setBlocked(true);
        }
    }

    private static void flap(FaultInjection injection) {
        injection.relink();
        injection.later(20_000_000 + injection.randomNow().nextLong(600_000_000), () -> flap(injection));
    }
}
