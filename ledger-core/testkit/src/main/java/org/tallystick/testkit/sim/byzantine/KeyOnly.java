package org.tallystick.testkit.sim.byzantine;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.SimCrypto;

/**
 * Does all that a script with a validator's keys can do: it signs votes and sends the staking calls, but never builds a block.
 * Only staking scenarios draw it.
 */
public record KeyOnly() implements ByzantineBehaviour {
    /** The name of this behaviour. */
    public static final String NAME = "key-only";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new ConsensusProtocol() {
            @Override
            public void handle(EngineEvent event, Consumer<Effect> effects) {
                honest.handle(event, effect -> {
                    if (!(effect instanceof Effect.Build)) {
                        effects.accept(effect);
                    }
                });
            }

            @Override
            public EngineStatus status() {
                return honest.status();
            }
        };
    }
}
