package org.tallystick.p2p;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Topic;

/** One ledger's network on a {@link PeerPort}. Thread-safe. Its listener is called on the port's I/O thread. */
final class NettyNetwork implements Network {
    private static final Logger LOG = LoggerFactory.getLogger(NettyNetwork.class);

    private final NodeId self;
    private final PeerPort port;
    private final boolean ownsPort;
    private final LedgerPeers ledger;
    private final Inbox inbox;
    private final PeerTable peers;

    /** Starts connecting, on the shared port from the settings or else on a dedicated port. */
    NettyNetwork(
            NettyTransport.Settings settings,
            Dialer.Resolver resolver,
            NetworkContext context,
            NetworkListener listener) {
        Objects.requireNonNull(listener, "listener");
        self = context.self();
        ownsPort = settings.shared().isEmpty();
        port = ownsPort
                ? new PeerPort(settings, resolver, self.shortHex(), context.runtime(), () -> {})
                : settings.shared().orElseThrow();
        ledger = port.attach(settings.bootstrap(), context, listener);
        inbox = ledger.inbox();
        peers = ledger.peers();
    }

    @Override
    public boolean send(NodeId to, MessageKind kind, byte[] payload) {
        requireFits(payload, kind.maxBytes(), kind);
        PeerChannel peer = peers.get(to);
        if (peer != null) {
            return peer.offer(Frames.direct(kind, payload));
        }
        if (kind != MessageKind.CONSENSUS || peers.size() == 0 || to.equals(self)) {
            return false;
        }
        return inbox.offer(payload.length, () -> ledger.relays().send(to, payload));
    }

    @Override
    public void publish(Topic topic, Hash id, byte[] payload) {
        requireFits(payload, topic.maxBytes(), topic);
        if (!inbox.offer(payload.length, () -> ledger.gossip().publish(topic, id, payload))) {
            LOG.debug("an item of {} was not published: queue full or closed", topic);
        }
    }

    @Override
    public void push(List<NodeId> to, Topic topic, Hash id, byte[] payload) {
        requireFits(payload, topic.maxBytes(), topic);
        List<NodeId> targets = List.copyOf(to);
        boolean queued = inbox.offer(payload.length, () -> {
            for (NodeId target : targets) {
                PeerChannel peer = peers.get(target);
                if (peer != null) {
                    ledger.gossip().push(peer, topic, id, payload);
                }
            }
        });
        if (!queued) {
            LOG.debug("an item of {} was not pushed: queue full or closed", topic);
        }
    }

    @Override
    public void penalize(NodeId peer, String reason) {
        if (!inbox.offer(0, () -> ledger.penalize(peer, PeerReputation.COMPLAINT, reason))) {
            LOG.debug("a penalty for {} was dropped: queue full or closed", peer);
        }
    }

    @Override
    public Collection<PeerInfo> peers() {
        return peers.all().stream().map(PeerChannel::info).toList();
    }

    @Override
    public List<String> attempts() {
        return ledger.book().attempts();
    }

    /** The recent rejections, by either side, of the ledger's channels and the port's links, oldest first. */
    List<ConnectionRejection> rejections() {
        return Stream.concat(ledger.rejections().list().stream(), port.rejections().list().stream())
                .sorted(Comparator.comparingLong(ConnectionRejection::atMillis))
                .toList();
    }

    @Override
    public String listenAddress() {
        return port.listenAddress();
    }

    /**
     * Notifies all peers and closes their channels. With a dedicated port, returns once the thread has terminated and the port
     * is released.
     *
     * @throws IllegalStateException if called by the listener on the transport's thread, which cannot wait for its own
     *     termination
     */
    @Override
    public void close() {
        if (ownsPort) {
            port.close();
        } else {
            port.detach(ledger);
        }
    }

    private static void requireFits(byte[] payload, int maxBytes, Object what) {
        if (payload.length > maxBytes) {
            throw new IllegalArgumentException(
                    what + " payload of " + payload.length + " bytes, at most " + maxBytes + " are allowed");
        }
    }
}
