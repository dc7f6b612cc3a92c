package org.tallystick.testkit.sim.fault;

import java.util.Locale;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SyncLie;

/** The target machine tells a {@link SyncLie} to all its peers. */
record LyingSyncPeer(SyncLie lie) implements Fault {
    @Override
    public String name() {
        return lie.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().network().setSyncLie(injection.number(), lie);
    }

    @Override
    public void end(FaultInjection injection) {
        injection.cluster().network().setSyncLie(injection.number(), null);
    }
}
