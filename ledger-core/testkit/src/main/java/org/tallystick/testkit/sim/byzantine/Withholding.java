package org.tallystick.testkit.sim.byzantine;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.SimCrypto;

/** Sends each message to a random subset of peers only. */
public record Withholding() implements ByzantineBehaviour {
    @Override
    public String name() {
        return "withholding";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new ConsensusProtocol() {
            @Override
            public void handle(EngineEvent event, Consumer<Effect> effects) {
                honest.handle(event, effect -> pass(effect, effects));
            }

            private void pass(Effect effect, Consumer<Effect> effects) {
                if (effect instanceof Effect.Broadcast broadcast) {
                    double favour = random.nextDouble();
                    for (int i = 0; i < context.validators().size(); i++) {
                        NodeId node = context.validators().get(i).node();
                        if (!node.equals(context.self()) && random.nextDouble() < favour) {
                            effects.accept(new Effect.Send(node, broadcast.message()));
                        }
                    }
                } else if (!(effect instanceof Effect.Send) || random.nextInt(3) > 0) {
                    effects.accept(effect);
                }
            }

            @Override
            public EngineStatus status() {
                return honest.status();
            }
        };
    }
}
