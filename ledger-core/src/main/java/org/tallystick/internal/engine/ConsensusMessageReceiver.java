package org.tallystick.internal.engine;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.transport.MessageKind;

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
            switch (CompactSender.kindOf(payload)) {
                case WHOLE -> engine.accept(new EngineEvent.Received(from, CompactSender.messageIn(payload)));
                case COMPACT -> deliver(from, isValidator(from) ? receiver.received(from, payload) : Optional.empty());
                case FILL -> deliver(from, receiver.filled(from, payload));
                case WANT -> {
                    if (isValidator(from)) {
                        sender.handleRequest(from, payload)
                                .ifPresent(response -> peerNetwork.send(from, MessageKind.CONSENSUS, response));
                    }
                }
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

    private void deliver(NodeId from, Optional<Bytes> message) {
        message.ifPresent(whole -> engine.accept(new EngineEvent.Received(from, whole)));
    }

    public boolean isValidator(NodeId node) {
        return chain.head().epochInfo().config().validators().indexOf(node).isPresent();
    }
}
