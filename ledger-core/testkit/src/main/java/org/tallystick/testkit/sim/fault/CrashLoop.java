package org.tallystick.testkit.sim.fault;

import java.util.SplittableRandom;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimDisk;

/** A node crashes during one of its first writes after every start. */
record CrashLoop() implements Fault {
    @Override
    public String name() {
        return "crash-loop";
    }

    @Override
    public void start(FaultInjection injection) {
        again(injection);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.machine().disk().disarm();
        injection.cluster().start(injection.number());
    }

    private static void again(FaultInjection injection) {
        SplittableRandom random = injection.randomNow();
        injection.cluster().crash(injection.number());
        injection.later(20_000_000 + random.nextLong(200_000_000), () -> {
            SimDisk.Target target = random.nextInt(3) == 0 ? SimDisk.Target.COMMIT : SimDisk.Target.JOURNAL;
            injection.cluster().crashDuring(injection.number(), target, random.nextInt(3));
            injection.cluster().start(injection.number());
        });
        injection.later(200_000_000 + random.nextLong(400_000_000), () -> again(injection));
    }
}
