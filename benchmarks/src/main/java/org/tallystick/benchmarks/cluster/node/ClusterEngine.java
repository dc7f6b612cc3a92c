package org.tallystick.benchmarks.cluster.node;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.poa.PoaSettings;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;

/**
 * The consensus engine of a cluster.
 *
 * @param engine any engine of the registry
 * @param jars the jars that the node processes need to find it
 */
public record ClusterEngine(ConsensusEngine engine, List<Path> jars) {
    /** The backup delay is long enough for a busy machine. */
    private static final PoaSettings POA_SETTINGS = new PoaSettings(10, 500);

    /** Final after six confirmations of about half a second each. */
    private static final PowSettings POW_SETTINGS = PowSettings.of(6, 500, 30_000, 200_000);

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

    /** Adds the settings of a built-in engine for nodes that share one machine. */
    Parameters adjust(Parameters defaults) {
        return switch (name()) {
            case PoaEngine.NAME ->
                defaults.toBuilder().engineSettings(POA_SETTINGS.encode()).build();
            case PowEngine.NAME ->
                defaults.toBuilder().engineSettings(POW_SETTINGS.encode()).build();
            default -> defaults;
        };
    }
}
