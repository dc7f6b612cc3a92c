package org.tallystick.internal.node;

import java.util.function.Consumer;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;

/**
 * Keeps a node out of consensus until it has reached its operator's checkpoint. Below it the engine works with validators that
 * the checkpoint may have withdrawn, so it is given neither their messages nor calls to order. For the engine's thread.
 */
final class CheckpointGate implements ConsensusProtocol {
    private final ConsensusProtocol protocol;
    private final long checkpointHeight;
    private long finalHeight;
    private EngineEvent.PendingTransactions withheld;

    CheckpointGate(ConsensusProtocol protocol, long checkpointHeight) {
        this.protocol = protocol;
        this.checkpointHeight = checkpointHeight;
    }

    @Override
    public void handle(EngineEvent event, Consumer<Effect> effects) {
        if (event instanceof EngineEvent.Start start) {
            finalHeight = start.head().height();
        } else if (event instanceof EngineEvent.Finalized finalized) {
            finalHeight = finalized.head().height();
        }
        if (finalHeight >= checkpointHeight) {
            protocol.handle(event, effects);
            if (withheld != null) {
                protocol.handle(withheld, effects);
                withheld = null;
            }
        } else if (event instanceof EngineEvent.PendingTransactions pending) {
            withheld = pending;
        } else if (!(event instanceof EngineEvent.Received)) { // engines expect messages to get lost
            protocol.handle(event, effects);
        }
    }

    @Override
    public EngineStatus status() {
        return protocol.status();
    }
}
