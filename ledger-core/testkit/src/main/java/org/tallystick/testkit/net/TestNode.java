package org.tallystick.testkit.net;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.PeerInfo;

/** A running transport with its context and listener. */
public record TestNode(NetworkContext context, Network network, RecordingListener listener) implements AutoCloseable {
    /** Its id. */
    public NodeId id() {
        return context.self();
    }

    /** Whether both the transport and the listener report a connection to the other node. */
    public boolean knows(TestNode other) {
        return listener.up().contains(other.id()) && peer(other).isPresent();
    }

    /** Its transport's information about another node. */
    public Optional<PeerInfo> peer(TestNode other) {
        return network.peers().stream()
                .filter(peer -> peer.id().equals(other.id()))
                .findFirst();
    }

    /** The first byte of each message received so far. */
    public List<Integer> numbers() {
        return listener.messages().stream().map(m -> (int) m.payload()[0]).toList();
    }

    @Override
    public void close() {
        network.close();
        context.runtime().close();
    }
}
