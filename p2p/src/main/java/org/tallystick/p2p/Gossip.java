package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.tallystick.model.Hash;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.Topic;

/**
 * Gossip for all topics of a ledger, with batched announcements. A topic uses memory from its first item until the ledger has
 * been idle for a while. I/O thread only.
 */
final class Gossip {
    /** The idle time after which all gossip state is discarded. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private final IoThread io;
    private final PortContext port;
    private final PeerTable peers;
    private final SafeListener listener;
    private final Duration delay;
    private final Map<Topic, GossipTopic> topics = new EnumMap<>(Topic.class);
    private boolean flushScheduled;
    private long lastFlush;
    private boolean recentlyUsed;
    private long idleSince;

    Gossip(IoThread io, PortContext port, PeerTable peers, SafeListener listener) {
        this.io = io;
        this.port = port;
        this.peers = peers;
        this.listener = listener;
        this.delay = port.timings().announce();
        this.lastFlush = io.now() - delay.toNanos();
    }

    private GossipTopic use(Topic topic) {
        recentlyUsed = true;
        GossipTopic used = topics.get(topic);
        if (used == null) {
            used = new GossipTopic(topic, boundsOf(topic), io, port, peers, listener);
            topics.put(topic, used);
        }
        return used;
    }

    private GossipTopic.Bounds boundsOf(Topic topic) {
        TransportLimits limits = port.limits();
        return switch (topic) {
            case TRANSACTIONS ->
                new GossipTopic.Bounds(65_536, limits.transactionStoreBytes(), limits.maxPeers(), 32_768, 8_192);
            case BLOCKS -> new GossipTopic.Bounds(4_096, limits.blockStoreBytes(), limits.maxPeers(), 256, 16);
            case EVIDENCE -> new GossipTopic.Bounds(1_024, 1 << 20, limits.maxPeers(), 64, 8);
        };
    }

    /** Called from the port's periodic maintenance, which avoids reading the clock per item. */
    void dropIfIdle() {
        if (recentlyUsed) {
            recentlyUsed = false;
            idleSince = io.now();
        } else if (io.now() - idleSince > IDLE_TIMEOUT.toNanos()
                && topics.values().stream().allMatch(GossipTopic::isSettled)) {
            drop();
        }
    }

    /** Releases memory that other ledgers need. */
    void trim() {
        topics.values().forEach(GossipTopic::trim);
    }

    /** Discards all items. */
    void drop() {
        topics.values().forEach(GossipTopic::close);
        topics.clear();
    }

    void publish(Topic topic, Hash id, byte[] payload) {
        if (use(topic).publish(id, payload)) {
            scheduleFlush();
        }
    }

    void push(PeerChannel peer, Topic topic, Hash id, byte[] payload) {
        use(topic).push(peer, id, payload);
    }

    void reannounce(PeerChannel peer, Topic topic, Hash id, byte[] payload) {
        use(topic).reannounce(peer, id, payload);
        scheduleFlush();
    }

    void onDown(PeerChannel peer) {
        topics.values().forEach(topic -> topic.onDown(peer));
    }

    void onIds(PeerChannel peer, FrameType type, ByteBuf body) throws ProtocolViolation {
        Wire.Ids message = Frames.read(Wire.Ids.parser(), body);
        GossipTopic topic = use(Frames.readTopic(message));
        List<Hash> ids = Frames.readIds(message);
        switch (type) {
            case ANNOUNCE -> topic.onAnnounce(peer, ids);
            case REQUEST -> topic.onRequest(peer, ids);
            case MISSING -> topic.onMissing(peer, ids);
            default -> throw new IllegalArgumentException("a frame of type " + type + " holds no ids");
        }
    }

    void onItem(PeerChannel peer, Topic topic, ByteBuf body) throws ProtocolViolation {
        Hash id = Frames.readHash(body);
        use(topic).onItem(peer, id, Frames.readSecond(body, topic.maxBytes()));
    }

    /** Handles a frame of one or more transactions. */
    void onTransactions(PeerChannel peer, ByteBuf body) throws ProtocolViolation {
        Topic topic = Topic.TRANSACTIONS;
        do {
            Hash id = Frames.readHash(body);
            use(topic).onItem(peer, id, Frames.readNextPayload(body, topic.maxBytes()));
            if (body.isReadable()) {
                peer.chargeFurtherItem();
            }
        } while (body.isReadable() && peer.isUp());
    }

    /** The first announcement after an idle period is sent immediately; later ones are batched. */
    private void scheduleFlush() {
        if (flushScheduled) {
            return;
        }
        flushScheduled = true;
        long wait = lastFlush + delay.toNanos() - io.now();
        if (wait <= 0) {
            io.execute(this::flush);
        } else {
            io.schedule(Duration.ofNanos(wait), this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        lastFlush = io.now();
        topics.values().forEach(GossipTopic::flush);
    }
}
