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
 * Stops sending after about five blocks but stays connected, so it is indistinguishable from a slow validator. It responds
 * until then, so that it also falls silent in a running ledger.
 */
public record Silent() implements ByzantineBehaviour {
    private static final int BLOCKS_BEFORE_SILENCE = 5;

    @Override
    public String name() {
        return "silent";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new ConsensusProtocol() {
            private int finals;

            @Override
            public void handle(EngineEvent event, Consumer<Effect> effects) {
                if (event instanceof EngineEvent.Finalized
                        || (event instanceof EngineEvent.Start start
                                && start.head().height() > 0)) {
                    finals++;
                }
                honest.handle(event, effect -> {
                    if (finals < BLOCKS_BEFORE_SILENCE
                            || !(effect instanceof Effect.Send || effect instanceof Effect.Broadcast)) {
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
