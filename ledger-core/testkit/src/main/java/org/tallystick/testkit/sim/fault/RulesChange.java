package org.tallystick.testkit.sim.fault;

import java.util.function.Consumer;
import org.tallystick.testkit.sim.SimOperators;

/** An upgrade, or a change of members or keys, amid the faults. A scenario with one runs on a closed network. */
record RulesChange(String name, Consumer<SimOperators> change) implements Fault {
    @Override
    public void start(FaultInjection injection) {
        change.accept(injection.cluster().governors().operators());
    }
}
