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
 * Gossip of all topics of a ledger, and the moment at which announcements go out. A topic takes memory from its first item on,
 * until the ledger has been idle for a while. I/O thread only.
 */
final class Gossip {
    /** The time without any gossip after which all is forgotten. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final IoThread io;
    private final PortParts port;
    private final PeerTable peers;
    private final SafeListener listener;
    private final Duration delay;
    private final Map<Topic, GossipTopic> topics = new EnumMap<>(Topic.class);
    private boolean flushPlanned;
    private long lastFlush;
    private boolean usedLately;
    private long idleSince;

    Gossip(IoThread io, PortParts port, PeerTable peers, SafeListener listener) {
        this.io = io;
        this.port = port;
        this.peers = peers;
        this.listener = listener;
        this.delay = port.timings().announce();
        this.lastFlush = io.now() - delay.toNanos();
    }

    private GossipTopic use(Topic topic) {
        usedLately = true;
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

    /** For the slow rounds of the port, which spare each item a look at the clock. */
    void dropIfIdle() {
        if (usedLately) {
            usedLately = false;
            idleSince = io.now();
        } else if (io.now() - idleSince > IDLE.toNanos()
                && topics.values().stream().allMatch(GossipTopic::isSettled)) {
            drop();
        }
    }

    /** Gives back what other ledgers are short of. */
    void trim() {
        topics.values().forEach(GossipTopic::trim);
    }

    /** Forgets all items. */
    void drop() {
        topics.values().forEach(GossipTopic::close);
        topics.clear();
    }

    void publish(Topic topic, Hash id, byte[] payload) {
        if (use(topic).publish(id, payload)) {
            planFlush();
        }
    }

    void push(PeerChannel peer, Topic topic, Hash id, byte[] payload) {
        use(topic).push(peer, id, payload);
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

    /** The first announcement after a pause goes out at once, those that follow it wait for each other. */
    private void planFlush() {
        if (flushPlanned) {
            return;
        }
        flushPlanned = true;
        long wait = lastFlush + delay.toNanos() - io.now();
        if (wait <= 0) {
            io.execute(this::flush);
        } else {
            io.schedule(Duration.ofNanos(wait), this::flush);
        }
    }

    private void flush() {
        flushPlanned = false;
        lastFlush = io.now();
        topics.values().forEach(GossipTopic::flush);
    }
}
