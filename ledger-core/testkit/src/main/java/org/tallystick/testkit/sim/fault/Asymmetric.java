package org.tallystick.testkit.sim.fault;

import java.util.SplittableRandom;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimLink;

/** An asymmetric partition: each direction between two machines fails independently. */
record Asymmetric() implements Fault {
    @Override
    public String name() {
        return "asymmetric";
    }

    @Override
    public boolean isNetworkFault() {
        return true;
    }

    @Override
    public void applyToLink(FaultInjection injection, int from, int to, SimLink link) {
        SplittableRandom random = injection.random();
        random.nextLong();
        long draw = new SplittableRandom(random.nextLong() + 1_000L * from + to).nextInt(4);
        if (draw == 0) {
            link.setBlocked(true);
        }
    }
}
