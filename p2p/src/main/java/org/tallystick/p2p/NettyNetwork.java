package org.tallystick.p2p;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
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

/**
 * A running transport over TCP. It has one thread of its own, on which the listener is called; TLS handshakes run on the
 * parallel executor of the runtime, and host names are looked up on a serial one.
 */
final class NettyNetwork implements Network {
    private static final Logger LOG = LoggerFactory.getLogger(NettyNetwork.class);
    private static final long INBOX_BYTES = 72L << 20;

    private final NodeId self;
    private final IoThread io;
    private final Inbox inbox;
    private final PeerTable peers;
    private final AddressBook book;
    private final RecentRejections rejections = new RecentRejections();
    private final ConnectionManager switchboard;
    private final Ports ports;

    /** Listens, and starts to connect. */
    NettyNetwork(
            NettyTransport.Settings settings,
            Dialer.Resolver resolver,
            NetworkContext context,
            NetworkListener listener) {
        self = context.self();
        peers = new PeerTable(settings.limits().maxPeers(), context.essential(), context.member());
        io = new IoThread("tallystick-p2p-" + self.shortHex(), context.runtime(), settings.nativeAllowed());
        inbox = new Inbox(io, INBOX_BYTES);
        book = new AddressBook(settings.limits().maxAddresses());
        SafeListener safe = new SafeListener(Objects.requireNonNull(listener, "listener"), io);
        PeerReputation penalties = new PeerReputation(settings.timings().ban());
        KeepAliveMonitor caretaker = new KeepAliveMonitor(io, settings.timings(), peers, context.admission());
        settings.bootstrap().forEach(address -> book.addGiven(address.getHostString(), address.getPort()));
        Handshake handshake = new Handshake(io, context, settings, peers, penalties, book);
        NodeTls tls = new NodeTls(context.nodeKey(), context.runtime().parallel());
        ports = new Ports(io, settings, tls, handshake);
        Dialer dialer = new Dialer(io, context.runtime(), settings, resolver, book, peers, ports::connect);
        switchboard = new ConnectionManager(
                io, context, settings, safe, peers, rejections, book, dialer, handshake, caretaker, penalties);
        ports.attach(switchboard, dialer);
        ports.open();
        String sockets = io.isEpoll() ? "epoll" : "nio";
        LOG.info("node {} listens on {} ({})", self.shortHex(), ports.listenAddress(), sockets);
    }

    @Override
    public boolean send(NodeId to, MessageKind kind, byte[] payload) {
        requireFits(payload, kind.maxBytes(), kind);
        Connection peer = peers.get(to);
        if (peer != null) {
            return peer.offer(Frames.direct(kind, payload));
        }
        if (kind != MessageKind.CONSENSUS || peers.size() == 0 || to.equals(self)) {
            return false;
        }
        return inbox.offer(payload.length, () -> switchboard.relays().send(to, payload));
    }

    @Override
    public void publish(Topic topic, Hash id, byte[] payload) {
        requireFits(payload, topic.maxBytes(), topic);
        if (!inbox.offer(payload.length, () -> switchboard.gossip().publish(topic, id, payload))) {
            LOG.debug("an item of {} was not published: too many calls at once, or closed", topic);
        }
    }

    @Override
    public void push(List<NodeId> to, Topic topic, Hash id, byte[] payload) {
        requireFits(payload, topic.maxBytes(), topic);
        List<NodeId> targets = List.copyOf(to);
        boolean queued = inbox.offer(payload.length, () -> {
            for (NodeId target : targets) {
                Connection peer = peers.get(target);
                if (peer != null) {
                    switchboard.gossip().push(peer, topic, id, payload);
                }
            }
        });
        if (!queued) {
            LOG.debug("an item of {} was not pushed: too many calls at once, or closed", topic);
        }
    }

    @Override
    public void penalize(NodeId peer, String reason) {
        if (!inbox.offer(0, () -> switchboard.penalize(peer, PeerReputation.COMPLAINT, reason))) {
            LOG.debug("a penalty for {} was dropped: too many calls at once, or closed", peer);
        }
    }

    @Override
    public Collection<PeerInfo> peers() {
        List<PeerInfo> infos = new ArrayList<>();
        for (Connection peer : peers.all()) {
            infos.add(new PeerInfo(
                    peer.peer(),
                    peer.address(),
                    peer.isInbound(),
                    peer.bytesSent(),
                    peer.bytesReceived(),
                    peer.queuedBytes()));
        }
        return infos;
    }

    @Override
    public List<String> attempts() {
        return book.attempts();
    }

    /** The last connections that were rejected, by this node or by others, the oldest first; at most 64. */
    List<ConnectionRejection> rejections() {
        return rejections.list();
    }

    @Override
    public String listenAddress() {
        return ports.listenAddress();
    }

    /**
     * Notifies all peers, closes all connections, and returns when the thread is gone and the port is free.
     *
     * @throws IllegalStateException when called by the listener on the transport's own thread, which cannot wait for
     *     its own end
     */
    @Override
    public void close() {
        ports.close();
    }

    private static void requireFits(byte[] payload, int maxBytes, Object what) {
        if (payload.length > maxBytes) {
            throw new IllegalArgumentException(
                    what + " payload of " + payload.length + " bytes, at most " + maxBytes + " are allowed");
        }
    }
}
