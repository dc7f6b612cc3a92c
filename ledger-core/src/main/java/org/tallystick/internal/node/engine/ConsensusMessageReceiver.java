package org.tallystick.internal.node.engine;

import java.util.function.Consumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;

/**
 * Unwraps compact and relayed consensus messages and delivers them to the engine. Compact messages are accepted only between
 * validator nodes, and only directly from their author. Called from I/O threads.
 */
public record ConsensusMessageReceiver(
        FinalChain chain,
        CompactSender sender,
        CompactReceiver receiver,
        PeerNetwork peerNetwork,
        Consumer<EngineEvent.Received> engine) {

    public void received(NodeId from, byte[] payload) {
        try {
            CompactSender.Kind kind = CompactSender.kindOf(payload);
            if (kind != CompactSender.Kind.WHOLE && !isValidator(from)) {
                return;
            }
            switch (kind) {
                case WHOLE -> engine.accept(new EngineEvent.Received(from, CompactSender.messageIn(payload)));
                case COMPACT, RESENT -> receiver.received(from, payload);
                case FILL -> receiver.filled(from, payload);
                case WANT -> sender.handleRequest(from, payload);
            }
        } catch (MalformedException e) {
            peerNetwork.penalize(from, "malformed consensus message: " + e.getMessage());
        }
    }

    /**
     * Handles a relayed message, which must be complete: a relay is not responsible for the content and cannot serve missing
     * transactions.
     */
    public void relayed(NodeId relay, byte[] payload) {
        try {
            if (CompactSender.kindOf(payload) == CompactSender.Kind.WHOLE) {
                engine.accept(new EngineEvent.Received(relay, CompactSender.messageIn(payload), true));
            }
        } catch (MalformedException e) {
            return; // dropped, like any other invalid relayed message
        }
    }

    public void disconnected(NodeId peer) {
        receiver.disconnected(peer);
    }

    public boolean isValidator(NodeId node) {
        return chain.head().epochInfo().config().validators().indexOf(node).isPresent();
    }
}
