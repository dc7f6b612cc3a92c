package org.tallystick.testkit.sim.fault;

import java.util.function.Consumer;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimOperators;

/** An action of {@link SimOperators}, such as an upgrade. Scenarios that include one run on a closed network. */
record RulesChange(String name, Consumer<SimOperators> change) implements Fault {
    @Override
    public void start(FaultInjection injection) {
        change.accept(injection.cluster().governors().operators());
    }
}
