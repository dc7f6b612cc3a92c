package org.tallystick.benchmarks.cluster.node;

import java.util.Locale;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.poa.PoaSettings;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;

/** The consensus engines of a cluster, with settings for nodes that share one machine. */
public enum ClusterEngine {
    /** Immediate finality; tolerates f Byzantine validators out of 3f + 1. */
    BFT,
    /** Round-robin proof of authority. The backup delay is long enough for a busy machine. */
    POA,
    /** Throttled proof of work: final after six confirmations of about half a second each. */
    POW;

    private static final PoaSettings POA_SETTINGS = new PoaSettings(10, 500);
    private static final PowSettings POW_SETTINGS = PowSettings.of(6, 500, 30_000, 200_000);

    /** Looks up an engine by the name used in a genesis or on the command line. */
    public static ClusterEngine named(String name) {
        for (ClusterEngine engine : values()) {
            if (engine.id().equals(name)) {
                return engine;
            }
        }
        throw new IllegalArgumentException("--engine must be one of bft, poa and pow, not " + name);
    }

    /** The engine's name in the genesis. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Creates the engine. */
    ConsensusEngine create() {
        return switch (this) {
            case BFT -> new BftEngine();
            case POA -> new PoaEngine();
            case POW -> new PowEngine();
        };
    }

    /** Adds the engine's settings to the default parameters. */
    Parameters adjust(Parameters defaults) {
        return switch (this) {
            case BFT -> defaults;
            case POA ->
                defaults.toBuilder().engineSettings(POA_SETTINGS.encode()).build();
            case POW ->
                defaults.toBuilder().engineSettings(POW_SETTINGS.encode()).build();
        };
    }
}
