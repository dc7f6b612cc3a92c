package org.tallystick.benchmarks.lab;

import java.util.List;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.testkit.sim.SimEngine;

/** The registry of engines available to the lab. */
final class Engines {
    private static final List<SimEngine> ALL = List.of(new BftSimEngine(), new PoaSimEngine(), new PowSimEngine());

    private Engines() {}

    /** Returns all engines. */
    static List<SimEngine> all() {
        return ALL;
    }

    /**
     * Looks up an engine by name.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
     */
    static SimEngine named(String name) {
        return ALL.stream()
                .filter(engine -> engine.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no engine \"" + name + "\"; known are "
                        + ALL.stream().map(SimEngine::name).toList()));
    }
}
