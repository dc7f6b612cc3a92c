package org.tallystick.testkit.net;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;

/** Records every callback from a transport, and any violation of the transport contract. Thread-safe. */
public class RecordingListener implements NetworkListener {
    /** A message, or a gossip item with its id. */
    @SuppressWarnings("ArrayRecordComponent") // as delivered by the transport; never compared
    public record Received(NodeId from, MessageKind kind, Topic topic, Hash id, byte[] payload, boolean relayed) {}

    /** A closed connection. */
    public record Disconnected(NodeId peer, String reason) {}

    private final List<NodeId> connected = new CopyOnWriteArrayList<>();
    private final List<Disconnected> disconnected = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final List<NodeId> up = new CopyOnWriteArrayList<>();
    private final Queue<Received> messages = new ConcurrentLinkedQueue<>();
    private final Queue<Received> gossip = new ConcurrentLinkedQueue<>();
    private final Queue<Hash> queried = new ConcurrentLinkedQueue<>();
    private volatile BiPredicate<Topic, Hash> wants = (topic, id) -> true;

    /** Sets the predicate behind {@link #wants}. */
    public void wanting(BiPredicate<Topic, Hash> predicate) {
        wants = predicate;
    }

    /** The peers that have connected, in order, with one entry per connection. */
    public List<NodeId> connected() {
        return List.copyOf(connected);
    }

    /** Every disconnection, in order. */
    public List<Disconnected> disconnected() {
        return List.copyOf(disconnected);
    }

    /** The currently connected peers, according to the callbacks. */
    public List<NodeId> up() {
        return List.copyOf(up);
    }

    /** The violations of the transport contract so far. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** The messages received so far. */
    public List<Received> messages() {
        return List.copyOf(messages);
    }

    /** The gossip items received so far. */
    public List<Received> gossip() {
        return List.copyOf(gossip);
    }

    /** The ids of announced items that the transport has queried. */
    public List<Hash> queried() {
        return List.copyOf(queried);
    }

    @Override
    public void onConnected(NodeId peer) {
        if (up.contains(peer)) {
            violations.add("connected twice with " + peer);
        }
        up.add(peer);
        connected.add(peer);
    }

    @Override
    public void onDisconnected(NodeId peer, String reason) {
        if (!up.remove(peer)) {
            violations.add("disconnected from " + peer + " without a connection");
        }
        disconnected.add(new Disconnected(peer, reason));
    }

    @Override
    public void onMessage(NodeId from, MessageKind kind, byte[] payload) {
        expectUp(from, kind);
        messages.add(new Received(from, kind, null, null, payload, false));
    }

    @Override
    public void onRelayed(NodeId relay, byte[] payload) {
        expectUp(relay, MessageKind.CONSENSUS);
        messages.add(new Received(relay, MessageKind.CONSENSUS, null, null, payload, true));
    }

    @Override
    public boolean wants(Topic topic, Hash id) {
        queried.add(id);
        return wants.test(topic, id);
    }

    @Override
    public void onGossip(NodeId from, Topic topic, Hash claimedId, byte[] payload) {
        expectUp(from, topic);
        gossip.add(new Received(from, null, topic, claimedId, payload, false));
    }

    private void expectUp(NodeId from, Object what) {
        if (!up.contains(from)) {
            violations.add(what + " from " + from + ", which is not connected");
        }
    }
}
