package org.tallystick.internal.node.engine;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;

/**
 * Sends compact blocks in the style of BIP 152. Transactions that have been in the mempool long enough to reach peers by gossip
 * are sent as references; newer ones are sent inline. The age threshold is adaptive: it doubles whenever a peer has to request
 * missing transactions, and otherwise decays with the bytes that it costs. Large transactions, those that the links have no capacity for, and all
 * of a retransmission are sent as references, so a retry never repeats them. Thread-safe.
 */
public final class CompactSender {
    /** The type of a consensus message, encoded in its first byte. */
    public enum Kind {
        /** A complete engine message. */
        WHOLE,
        /** An engine message with references instead of transactions. */
        COMPACT,
        /** A request for transactions that a compact message references. */
        WANT,
        /** A response with some of those transactions. */
        FILL,
        /** Like {@link #COMPACT}, for a block that the receiver may already be fetching. */
        RESENT
    }

    /** Smaller bodies are not worth compacting. */
    static final int MIN_COMPACT_BYTES = 1 << 10;

    /** Number of sent blocks whose transactions can always be requested. */
    static final int MIN_CACHED_BLOCKS = 4;
    /** The limit that includes older blocks of the block tree, which holds their transactions anyway. */
    static final int MAX_CACHED_BLOCKS = 64;
    /** A response is split into messages of about this size, so that the rest can be dropped when it is obsolete. */
    private static final int FILL_BYTES = 16 << 10;
    /** Limits the retransmissions of one block to one node, in bytes per millisecond. */
    private static final int RESEND_RATE = 8;
    /** A peer that lags by less still gets a final block this way, which is cheaper than block sync. */
    private static final long MIN_OBSOLETE_MS = 1_000;

    private static final long MAX_AGE_MS = 5_000;
    private static final long MIN_AGE_MS = 4;

    /** Long enough for worldwide gossip: an extra round trip delays a block more than extra bytes do. */
    private static final long INITIAL_AGE_MS = 1_000;

    /** The age falls by this fraction with each block: fast until a peer first has to request transactions, as in slow start. */
    private static final int INITIAL_DECAY_DIVISOR = 8;

    private static final int DECAY_DIVISOR = 128;

    /** The age also falls by the share of this many bytes that a block sends inline, so one late peer costs few full blocks. */
    private static final int DECAY_BYTES = 1 << 20;

    private static final int SCALE = 1 << 10;

    /** A sent block, with the nodes whose request was served, and the time from which each node may get it again. */
    private record Sent(
            long number,
            Hash block,
            Bytes body,
            List<EncodedTransaction> transactions,
            Set<NodeId> served,
            Map<NodeId, Long> resendAt) {}

    private final Mempool mempool;
    private final Function<Hash, Optional<List<EncodedTransaction>>> blocks;
    private final LongSupplier clock;
    private final PeerNetwork peerNetwork;
    private final Predicate<NodeId> acceptsCompact;
    private final Map<Long, Sent> sent = new LinkedHashMap<>(); // guarded by this; oldest first
    private boolean hasBeenTooLow; // guarded by this
    private long last; // guarded by this
    private long scaledAge = INITIAL_AGE_MS * SCALE; // guarded by this

    /**
     * @param blocks returns the transactions of a block that was built or validated locally
     * @param clock the mempool's clock for transaction age, in milliseconds
     * @param acceptsCompact whether both this node and the given one are validators
     */
    public CompactSender(
            Mempool mempool,
            Function<Hash, Optional<List<EncodedTransaction>>> blocks,
            LongSupplier clock,
            PeerNetwork peerNetwork,
            Predicate<NodeId> acceptsCompact) {
        this.peerNetwork = peerNetwork;
        this.acceptsCompact = acceptsCompact;
        this.mempool = mempool;
        this.blocks = blocks;
        this.clock = clock;
    }

    /** Encodes the full message, for a node that cannot resolve references. */
    public static byte[] encodeFull(Bytes message) {
        byte[] payload = new byte[1 + message.size()];
        message.copyTo(payload, 1);
        return payload; // the first byte is zero: Kind.WHOLE
    }

    /** Returns a payload's kind; throws if it is missing or unknown. */
    public static Kind kindOf(byte[] payload) throws MalformedException {
        if (payload.length == 0 || payload[0] < 0 || payload[0] >= Kind.values().length) {
            throw new MalformedException("a consensus message must start with its kind, 0 to 4");
        }
        return Kind.values()[payload[0]];
    }

    /** Extracts the engine message from a {@link Kind#WHOLE} payload. */
    public static Bytes messageIn(byte[] payload) {
        return Bytes.wrap(payload).view(1, payload.length - 1);
    }

    /** Broadcasts a message. Unconnected nodes get it in full through a relay, which could not serve missing transactions. */
    void broadcast(Effect.Broadcast broadcast, List<NodeId> to) {
        byte[] whole = encodeFull(broadcast.message());
        if (!hasLargeBody(broadcast.block())) {
            to.forEach(node -> peerNetwork.send(node, MessageKind.CONSENSUS, whole));
            return;
        }
        long[] capacities = to.stream()
                .mapToLong(node -> peerNetwork.linkStatus(node).sendCapacity())
                .sorted()
                .toArray();
        Optional<byte[]> compact =
                to.isEmpty() ? Optional.empty() : compact(broadcast, capacities[capacities.length / 2]);
        Set<NodeId> connected = compact.isEmpty() ? Set.of() : connected();
        BooleanSupplier isObsolete =
                obsolescenceOf(broadcast.block().orElseThrow().block());
        to.forEach(node -> transmit(node, connected.contains(node) ? compact.get() : whole, isObsolete));
    }

    /** Sends a message to one node. If it has a block, it is a retransmission or a response to one of several requests. */
    void send(Effect.Send send) {
        if (!hasLargeBody(send.block())) {
            peerNetwork.send(send.to(), MessageKind.CONSENSUS, encodeFull(send.message()));
            return;
        }
        Effect.BlockBodyRange range = send.block().orElseThrow();
        Bytes body = send.message().view(range.from(), range.length());
        Sent block = find(range.block(), body).orElseGet(() -> cache(range.block(), body, decode(body)));
        if (clock.getAsLong() < block.resendAt().getOrDefault(send.to(), Long.MIN_VALUE)) {
            return;
        }
        boolean isCompact = isValidated(block)
                && acceptsCompact.test(send.to())
                && connected().contains(send.to());
        byte[] payload = isCompact
                ? encode(Kind.RESENT, send.message(), range, block, transaction -> false)
                : encodeFull(send.message());
        long now = clock.getAsLong();
        block.resendAt().values().removeIf(time -> time <= now);
        block.resendAt().put(send.to(), now + payload.length / RESEND_RATE);
        block.served().remove(send.to());
        transmit(send.to(), payload, obsolescenceOf(range.block()));
    }

    /** The receiver penalizes this node for an invalid transaction that it serves. */
    private boolean isValidated(Sent block) {
        return blocks.apply(block.block())
                        .map(CompactSender::leavesOf)
                        .equals(Optional.of(leavesOf(block.transactions())))
                && !block.transactions().isEmpty();
    }

    private static List<Hash> leavesOf(List<EncodedTransaction> transactions) {
        return transactions.stream().map(EncodedTransaction::leaf).toList();
    }

    private void transmit(NodeId to, byte[] payload, BooleanSupplier isObsolete) {
        if (payload.length < MIN_COMPACT_BYTES) {
            peerNetwork.send(to, MessageKind.CONSENSUS, payload);
        } else {
            peerNetwork.sendBlockData(to, payload, isObsolete);
        }
    }

    private static boolean hasLargeBody(Optional<Effect.BlockBodyRange> range) {
        return range.isPresent() && range.get().length() >= MIN_COMPACT_BYTES;
    }

    private Set<NodeId> connected() {
        return peerNetwork.peers().stream().map(PeerInfo::id).collect(Collectors.toSet());
    }

    /** A block is obsolete once it has left the block tree: it was abandoned, or block sync serves it. */
    private BooleanSupplier obsolescenceOf(Hash block) {
        boolean isInTree = blocks.apply(block).isPresent();
        long droppableAt = clock.getAsLong() + MIN_OBSOLETE_MS;
        return () -> isInTree
                && clock.getAsLong() > droppableAt
                && blocks.apply(block).isEmpty();
    }

    /** Returns no transactions for a malformed body. */
    private List<EncodedTransaction> decode(Bytes body) {
        try {
            return BlockCodec.decodeBody(body, Parameters.MAX_BLOCK_TRANSACTIONS, body.size(), mempool::withLeaves);
        } catch (MalformedException e) {
            return List.of();
        }
    }

    /**
     * Returns the compact encoding of a message with a block; empty if the full message is as good.
     *
     * @param capacity the bytes that a link can take now
     */
    Optional<byte[]> compact(Effect.Broadcast broadcast, long capacity) {
        return broadcast.block().flatMap(range -> compact(broadcast.message(), range, capacity));
    }

    private Optional<byte[]> compact(Bytes message, Effect.BlockBodyRange range, long capacity) {
        Bytes body = message.view(range.from(), range.length());
        List<EncodedTransaction> transactions = blocks.apply(range.block()).orElseGet(() -> decode(body));
        Set<Hash> old = mempool.heldSince(clock.getAsLong() - age(), transactions);
        Predicate<EncodedTransaction> isFresh =
                transaction -> !transaction.isLarge() && !old.contains(transaction.leaf());
        long fresh = transactions.stream()
                .filter(isFresh)
                .mapToLong(EncodedTransaction::size)
                .sum();
        decay(fresh);
        if (transactions.isEmpty() || (fresh > body.size() / 2 && message.size() <= capacity)) {
            return Optional.empty();
        }
        Sent block = cache(range.block(), body, transactions);
        return Optional.of(
                encode(Kind.COMPACT, message, range, block, fresh <= capacity ? isFresh : transaction -> false));
    }

    private static byte[] encode(
            Kind kind, Bytes message, Effect.BlockBodyRange range, Sent block, Predicate<EncodedTransaction> isInline) {
        List<CompactWire.Part> parts = new ArrayList<>(block.transactions().size());
        for (EncodedTransaction transaction : block.transactions()) {
            parts.add(
                    isInline.test(transaction)
                            ? new CompactWire.Part(null, transaction.bytes())
                            : new CompactWire.Part(transaction.leaf(), null));
        }
        byte[] rest = new byte[message.size() - range.length()];
        message.view(0, range.from()).copyTo(rest, 0);
        int after = range.from() + range.length();
        message.view(after, message.size() - after).copyTo(rest, range.from());
        return CompactWire.encode(new CompactWire.Compact(block.number(), range.from(), parts, Bytes.wrap(rest)), kind);
    }

    private synchronized long age() {
        return scaledAge / SCALE;
    }

    private synchronized void decay(long freshBytes) {
        long fastest = scaledAge / INITIAL_DECAY_DIVISOR;
        long usual = Math.max(scaledAge / DECAY_DIVISOR, scaledAge * freshBytes / DECAY_BYTES);
        scaledAge = Math.max(MIN_AGE_MS * SCALE, scaledAge - (hasBeenTooLow ? Math.min(usual, fastest) : fastest));
    }

    /** The hash covers only the header, and an engine may send a copy whose body it has not validated. */
    private synchronized Optional<Sent> find(Hash block, Bytes body) {
        return sent.values().stream()
                .filter(known -> known.block().equals(block) && known.body().equals(body))
                .findAny();
    }

    private synchronized Sent cache(Hash hash, Bytes body, List<EncodedTransaction> transactions) {
        Sent block =
                new Sent(++last, hash, body, transactions, ConcurrentHashMap.newKeySet(), new ConcurrentHashMap<>());
        sent.put(last, block);
        sent.values()
                .removeIf(older -> last - older.number()
                        >= (blocks.apply(older.block()).isPresent() ? MAX_CACHED_BLOCKS : MIN_CACHED_BLOCKS));
        return block;
    }

    /** Responds to a peer's request for missing transactions, once per message. */
    synchronized void handleRequest(NodeId from, byte[] payload) throws MalformedException {
        CompactWire.Want want = CompactWire.decodeWant(payload);
        Sent known = sent.get(want.number());
        if (known == null || !known.served().add(from)) {
            return;
        }
        if (known.served().size() == 1) {
            hasBeenTooLow = true;
            scaledAge = Math.min(MAX_AGE_MS * SCALE, 2 * scaledAge);
        }
        BooleanSupplier isObsolete = obsolescenceOf(known.block());
        List<Bytes> transactions = new ArrayList<>();
        int bytes = 0;
        for (Iterator<Integer> indices = want.indices().iterator(); indices.hasNext(); ) {
            int index = indices.next();
            if (index >= known.transactions().size()) {
                throw new MalformedException(
                        "transaction " + index + " of " + known.transactions().size());
            }
            transactions.add(known.transactions().get(index).bytes());
            bytes += known.transactions().get(index).size();
            if (bytes >= FILL_BYTES || !indices.hasNext()) {
                transmit(from, CompactWire.encode(new CompactWire.Fill(want.number(), transactions)), isObsolete);
                transactions.clear();
                bytes = 0;
            }
        }
    }
}
