package org.tallystick.spi.transport;

import java.util.Collection;
import java.util.List;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/**
 * A running peer-to-peer transport with best-effort delivery.
 *
 * <p>All methods except {@link #close()} are thread-safe and non-blocking. Messages wait in bounded queues and are dropped on
 * overflow. Messages of one kind to one peer arrive in order or not at all; consensus messages may overtake other kinds.
 * Payload arrays must not be modified after a call.
 *
 * <p>After {@link #close()}, nothing is sent and no peer is connected, but methods do not throw for that reason.
 */
public interface Network extends AutoCloseable {
    /**
     * Sends a message to one node. To a node that is not connected, a consensus message is sent through a peer that may
     * be connected to it (see {@link NetworkListener#onRelayed}), and any other is dropped; so is one to this node itself.
     *
     * @return whether it was queued; true says nothing about its arrival
     * @throws IllegalArgumentException when the payload is larger than its kind may be
     */
    boolean send(NodeId to, MessageKind kind, byte[] payload);

    /**
     * Gossips an item: announces it to connected peers that are not known to have it, and serves their requests until newer
     * items evict it from a bounded cache. A recently published item is not announced again.
     *
     * @throws IllegalArgumentException when the payload is larger than an item of the topic may be
     */
    void publish(Topic topic, Hash id, byte[] payload);

    /**
     * Pushes an item's payload to the given peers, even if it was sent before. Skips disconnected peers, and does not announce
     * it to others.
     *
     * @throws IllegalArgumentException when the payload is larger than an item of the topic may be
     */
    void push(List<NodeId> to, Topic topic, Hash id, byte[] payload);

    /**
     * Reports a protocol violation by a peer. After several within a short time, the peer is disconnected and banned for a
     * time, with the last reason. Reports on nodes that are not connected count as well.
     *
     * @param reason a human-readable reason, which is sent to the peer
     */
    void penalize(NodeId peer, String reason);

    /** Returns a snapshot of the connected peers. */
    Collection<PeerInfo> peers();

    /**
     * The result of the last connection attempt to each configured address, as short texts such as
     * {@code 192.0.2.7:30303: Connection refused}. A copy, of at most 32; empty when there is no such address.
     */
    default List<String> attempts() {
        return List.of();
    }

    /** The address on which this node listens, such as {@code 127.0.0.1:30303}; empty when it does not. */
    String listenAddress();

    /**
     * Closes all connections and stops all threads. Blocks until they have terminated, the address is released, and the
     * listener has been notified of each disconnect; no callbacks follow. Idempotent. Calling this from a listener callback
     * would deadlock.
     */
    @Override
    void close();
}
