package org.tallystick.node.internal;

import java.util.Optional;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.spi.consensus.ConsensusEngine;

/** The consensus engines that come with the library. */
public final class BuiltInEngines {
    private BuiltInEngines() {}

    /** Looks up an engine by its name in the genesis; empty for a custom engine. */
    public static Optional<ConsensusEngine> named(String name) {
        return switch (name) {
            case BftEngine.NAME -> Optional.of(new BftEngine());
            case PoaEngine.NAME -> Optional.of(new PoaEngine());
            case PowEngine.NAME -> Optional.of(new PowEngine());
            default -> Optional.empty();
        };
    }
}
