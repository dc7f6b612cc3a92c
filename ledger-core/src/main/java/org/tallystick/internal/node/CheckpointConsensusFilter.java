package org.tallystick.internal.node;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;

/**
 * Keeps a node out of consensus until it has reached its operator's checkpoint. Below it, the engine uses validators that the
 * checkpoint may have superseded, so it receives neither their messages nor pending transactions. Confined to the engine's
 * thread.
 */
final class CheckpointConsensusFilter implements ConsensusProtocol {
    private final ConsensusProtocol protocol;
    private final long checkpointHeight;
    private long finalHeight;
    private EngineEvent.PendingTransactions withheld;

    CheckpointConsensusFilter(ConsensusProtocol protocol, long checkpointHeight) {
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
        } else if (!(event instanceof EngineEvent.Received)) { // engines tolerate message loss
            protocol.handle(event, effects);
        }
    }

    @Override
    public EngineStatus status() {
        return protocol.status();
    }

    @Override
    public Optional<NodeId> leader() {
        return protocol.leader();
    }
}
