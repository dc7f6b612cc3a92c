package org.tallystick.internal.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * Sends compact blocks in the style of BIP 152. Transactions that have been in the mempool long enough to reach peers by gossip
 * are sent as references; newer ones are sent inline. The age threshold is adaptive: it doubles whenever a peer has to request
 * missing transactions, and otherwise decays slowly. Thread-safe.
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
        /** The response with those transactions. */
        FILL
    }

    /** Smaller bodies are not worth compacting. */
    static final int MIN_COMPACT_BYTES = 1 << 10;

    /** Number of sent messages whose transactions can still be requested; each holds one block. */
    static final int MAX_CACHED_MESSAGES = 4;

    private static final long MAX_AGE_MS = 5_000;
    private static final long MIN_AGE_MS = 4;

    /** Long enough for worldwide gossip: an extra round trip delays a block more than extra bytes do. */
    private static final long INITIAL_AGE_MS = 1_000;

    private static final int SCALE = 1 << 10;

    private record Sent(List<EncodedTransaction> transactions, Set<NodeId> served) {}

    private final Mempool mempool;
    private final Function<Hash, Optional<List<EncodedTransaction>>> blocks;
    private final LongSupplier clock;
    private final Map<Long, Sent> sent = new LinkedHashMap<>(); // guarded by this; oldest first
    private long last; // guarded by this
    private long scaledAge = INITIAL_AGE_MS * SCALE; // guarded by this

    /**
     * @param blocks returns the transactions of a block that was built or validated locally
     * @param clock the mempool's clock for transaction age, in milliseconds
     */
    public CompactSender(
            Mempool mempool, Function<Hash, Optional<List<EncodedTransaction>>> blocks, LongSupplier clock) {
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
            throw new MalformedException("a consensus message must start with its kind, 0 to 3");
        }
        return Kind.values()[payload[0]];
    }

    /** Extracts the engine message from a {@link Kind#WHOLE} payload. */
    public static Bytes messageIn(byte[] payload) {
        return Bytes.wrap(payload).view(1, payload.length - 1);
    }

    /** Returns the compact encoding of a message; empty if it saves less than half of the size. */
    public Optional<byte[]> compact(Effect.Broadcast broadcast) {
        Optional<Effect.BlockBodyRange> place = broadcast.block().filter(known -> known.length() >= MIN_COMPACT_BYTES);
        return place.flatMap(known -> blocks.apply(known.block()))
                .flatMap(transactions -> compact(broadcast.message(), place.get(), transactions));
    }

    private Optional<byte[]> compact(
            Bytes message, Effect.BlockBodyRange place, List<EncodedTransaction> transactions) {
        Set<Hash> old = mempool.heldSince(clock.getAsLong() - age(), transactions);
        List<CompactWire.Part> parts = new ArrayList<>(transactions.size());
        long saved = 0;
        for (EncodedTransaction transaction : transactions) {
            if (old.contains(transaction.leaf())) {
                saved += transaction.size() - Hash.SIZE;
                parts.add(new CompactWire.Part(transaction.leaf(), null));
            } else {
                parts.add(new CompactWire.Part(null, transaction.bytes()));
            }
        }
        if (saved < message.size() / 2) {
            return Optional.empty();
        }
        byte[] rest = new byte[message.size() - place.length()];
        message.view(0, place.from()).copyTo(rest, 0);
        int after = place.from() + place.length();
        message.view(after, message.size() - after).copyTo(rest, place.from());
        return Optional.of(CompactWire.encode(
                new CompactWire.Compact(cache(transactions), place.from(), parts, Bytes.wrap(rest))));
    }

    private synchronized long age() {
        scaledAge = Math.max(MIN_AGE_MS * SCALE, scaledAge - scaledAge / 128);
        return scaledAge / SCALE;
    }

    private synchronized long cache(List<EncodedTransaction> transactions) {
        sent.put(++last, new Sent(transactions, new HashSet<>()));
        if (sent.size() > MAX_CACHED_MESSAGES) {
            sent.remove(sent.keySet().iterator().next());
        }
        return last;
    }

    /** Responds to a peer's request for missing transactions, once per message; empty if there is no response. */
    public synchronized Optional<byte[]> handleRequest(NodeId from, byte[] payload) throws MalformedException {
        CompactWire.Want want = CompactWire.decodeWant(payload);
        Sent known = sent.get(want.number());
        if (known == null || !known.served().add(from)) {
            return Optional.empty();
        }
        if (known.served().size() == 1) {
            scaledAge = Math.min(MAX_AGE_MS * SCALE, 2 * scaledAge);
        }
        List<Bytes> transactions = new ArrayList<>(want.indices().size());
        for (int index : want.indices()) {
            if (index >= known.transactions().size()) {
                throw new MalformedException(
                        "transaction " + index + " of " + known.transactions().size());
            }
            transactions.add(known.transactions().get(index).bytes());
        }
        return Optional.of(CompactWire.encode(new CompactWire.Fill(want.number(), transactions)));
    }
}
