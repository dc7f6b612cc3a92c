package org.tallystick.benchmarks.cluster.node;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.spi.consensus.ConsensusEngine;

/**
 * The consensus engine of a cluster.
 *
 * @param engine any engine of the registry
 * @param jars the jars that the node processes need to find it
 */
public record ClusterEngine(ConsensusEngine engine, List<Path> jars) {
    /** Copies the list. */
    public ClusterEngine {
        jars = List.copyOf(jars);
    }

    /** Returns the engine's name in the genesis. */
    public String name() {
        return engine.name();
    }

    /** Returns whether this is the built-in engine {@code bft}. */
    public boolean isBft() {
        return name().equals(BftEngine.NAME);
    }
}
