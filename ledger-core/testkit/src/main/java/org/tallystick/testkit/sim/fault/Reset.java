package org.tallystick.testkit.sim.fault;

import java.util.SplittableRandom;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** Connections are reset and then re-established. */
record Reset() implements Fault {
    @Override
    public String name() {
        return "reset";
    }

    @Override
    public void start(FaultInjection injection) {
        SplittableRandom random = injection.random();
        int machines = injection.cluster().machines().size();
        for (int a = 0; a < machines; a++) {
            for (int b = a + 1; b < machines; b++) {
                if (random.nextBoolean()) {
                    injection.cluster().network().breakConnection(a, b);
                }
            }
        }
    }
}
