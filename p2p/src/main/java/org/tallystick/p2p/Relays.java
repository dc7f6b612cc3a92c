package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.model.NodeId;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Relays consensus messages to unconnected nodes through one intermediate peer, and acts as a relay for others. Messages above
 * a per-peer rate limit are dropped. Only validators can reach validators. I/O thread only.
 */
final class Relays {
    private static final int MAX_UNREACHABLE_PER_PEER = 128;
    private static final long UNREACHABLE_TTL_NANOS = 2_000_000_000L;
    private static final int MAX_BYTES = MessageKind.CONSENSUS.maxBytes();
    private static final RateLimit MESSAGE_LIMIT = RateLimit.perSecond(200).withBurst(400);
    private static final RateLimit BYTE_LIMIT = RateLimit.perSecond(8 << 20).withBurst(2L * MAX_BYTES);

    private final IoThread io;
    private final NodeRuntime runtime;
    private final PeerTable peers;
    private final SafeListener listener;
    private final Map<PeerChannel, RelayRate> requested = new HashMap<>();
    private final Map<PeerChannel, RelayRate> received = new HashMap<>();

    /** The nodes that each peer has reported as unreachable, with timestamps, oldest first. */
    private final Map<PeerChannel, Map<NodeId, Long>> deadEnds = new HashMap<>();

    Relays(IoThread io, NodeRuntime runtime, PeerTable peers, SafeListener listener) {
        this.io = io;
        this.runtime = runtime;
        this.peers = peers;
        this.listener = listener;
    }

    /** Sends to a node through any peer that has not recently reported it unreachable. */
    void send(NodeId target, byte[] payload) {
        PeerChannel direct = peers.get(target);
        if (direct != null) {
            direct.offer(Frames.direct(MessageKind.CONSENSUS, payload)); // it has connected in the meantime
            return;
        }
        long now = io.now();
        List<PeerChannel> candidates = new ArrayList<>(peers.all());
        candidates.removeIf(peer -> {
            Long since = deadEnds.getOrDefault(peer, Map.of()).get(target);
            return since != null && now - since < UNREACHABLE_TTL_NANOS;
        });
        if (!candidates.isEmpty()) {
            candidates.get(runtime.random().nextInt(candidates.size())).offer(Frames.relay(target, payload));
        }
    }

    /** Handles a peer's request to relay a message. */
    void onRelay(PeerChannel from, ByteBuf body) throws ProtocolViolation {
        NodeId target = Frames.readTarget(body);
        byte[] payload = Frames.readSecond(body, MAX_BYTES);
        if (!rateOf(requested, from).allows(payload.length, io.now())) {
            return;
        }
        PeerChannel to = peers.get(target);
        if (to == null || to == from || (to.isEssential() && !from.isEssential())) {
            from.offer(Frames.unreachable(target));
        } else if (!to.isEssential() || hasCapacityForValidators(to, payload.length)) {
            to.offer(Frames.relayed(payload));
        }
    }

    /** Queued frames count against their recipient under memory pressure, so few may be queued for validators. */
    private boolean hasCapacityForValidators(PeerChannel to, int size) {
        long waiting = peers.all().stream()
                .filter(peer -> peer.queuedForeignBytes() > 0 && peer.isEssential())
                .mapToLong(PeerChannel::queuedForeignBytes)
                .sum();
        return waiting + size <= to.ledger().limits().totalQueueBytes() / 8;
    }

    /** Handles a message that a peer relayed to this node. */
    void onRelayed(PeerChannel from, ByteBuf body) throws ProtocolViolation {
        byte[] payload = Frames.readPayload(body, MAX_BYTES);
        if (rateOf(received, from).allows(payload.length, io.now())) {
            listener.onRelayed(from.peer(), payload);
        }
    }

    /** Handles a peer's report that it has no connection to a node. */
    void onUnreachable(PeerChannel from, ByteBuf body) throws ProtocolViolation {
        Wire.Unreachable message = Frames.read(Wire.Unreachable.parser(), body);
        NodeId target = Frames.readId(message.getTarget().toByteArray());
        Map<NodeId, Long> ofPeer = deadEnds.computeIfAbsent(from, peer -> new LinkedHashMap<>());
        ofPeer.remove(target); // so that it becomes the newest entry
        ofPeer.put(target, io.now());
        if (ofPeer.size() > MAX_UNREACHABLE_PER_PEER) {
            ofPeer.remove(ofPeer.keySet().iterator().next());
        }
    }

    void onDown(PeerChannel peer) {
        requested.remove(peer);
        received.remove(peer);
        deadEnds.remove(peer);
    }

    private RelayRate rateOf(Map<PeerChannel, RelayRate> rates, PeerChannel peer) {
        return rates.computeIfAbsent(peer, p -> new RelayRate());
    }

    /** One peer's rate limits; the burst allows two maximum-size messages. */
    private static final class RelayRate {
        private final RateLimiter messages = new RateLimiter(MESSAGE_LIMIT);
        private final RateLimiter bytes = new RateLimiter(BYTE_LIMIT);

        boolean allows(int size, long now) {
            return bytes.tryAcquire(size, now) && messages.tryAcquire(1, now);
        }
    }
}
