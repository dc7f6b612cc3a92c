package org.tallystick.testkit.sim.byzantine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.SimCrypto;

/**
 * Follows the protocol, but also replays other nodes' messages much later and to other peers, and sends mutated copies: with
 * flipped bits, changed numbers, truncated or spliced.
 */
public record Lying() implements ByzantineBehaviour {
    private static final int HISTORY_SIZE = 64;

    @Override
    public String name() {
        return "lying";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new ConsensusProtocol() {
            private final List<Bytes> history = new ArrayList<>();

            @Override
            public void handle(EngineEvent event, Consumer<Effect> effects) {
                honest.handle(event, effects);
                if (event instanceof EngineEvent.Received received) {
                    addToHistory(received.message());
                    if (random.nextInt(4) == 0) {
                        send(history.get(random.nextInt(history.size())), effects);
                    }
                }
            }

            private void addToHistory(Bytes message) {
                if (history.size() < HISTORY_SIZE) {
                    history.add(message);
                } else {
                    history.set(random.nextInt(HISTORY_SIZE), message);
                }
            }

            private void send(Bytes message, Consumer<Effect> effects) {
                NodeId to = context.validators()
                        .get(random.nextInt(context.validators().size()))
                        .node();
                if (!to.equals(context.self())) {
                    Bytes said = random.nextInt(3) == 0
                            ? message
                            : Bytes.wrap(MessageMutator.mutate(
                                    message.toArray(),
                                    history.get(random.nextInt(history.size())).toArray(),
                                    random));
                    effects.accept(new Effect.Send(to, said));
                }
            }

            @Override
            public EngineStatus status() {
                return honest.status();
            }
        };
    }
}
