package org.tallystick.internal.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.crypto.MerkleTree;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.MessageKind;

/**
 * Reconstructs compact messages from the mempool, and requests missing transactions from the sender. Thread-safe.
 *
 * <p>At most one message per sender is pending; a newer one replaces it. A compact message can expand to thousands of times its
 * size, so a sender's messages above {@link #MAX_BYTES_PER_SECOND} are dropped. Both cases are equivalent to message loss.
 */
public final class CompactReceiver {
    /** A message with missing transactions. */
    @SuppressWarnings("ArrayRecordComponent") // compared by identity
    private record Waiting(CompactWire.Compact compact, Bytes[] transactions, List<Integer> missing) {}

    /** The number of bytes recently reconstructed for a sender. */
    private record Spent(double bytes, long atNanos) {}

    /** Sustained rate limit on a sender's reconstructed messages, in bytes per second. */
    static final long MAX_BYTES_PER_SECOND = 64L << 20;

    /** The burst limit in bytes: twice the maximum message size. */
    static final long MAX_BURST_BYTES = 2L * MessageKind.CONSENSUS.maxBytes();

    private final Mempool mempool;
    private final BiConsumer<NodeId, byte[]> sendRequest;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Waiting> waiting = new HashMap<>(); // guarded by itself
    private final Map<NodeId, Spent> spent = new HashMap<>(); // guarded by waiting

    /**
     * @param sendRequest sends a consensus message to a node
     * @param nanoTime a monotonic clock in nanoseconds
     */
    public CompactReceiver(Mempool mempool, BiConsumer<NodeId, byte[]> sendRequest, LongSupplier nanoTime) {
        this.mempool = mempool;
        this.sendRequest = sendRequest;
        this.nanoTime = nanoTime;
    }

    /** Handles a compact message. Returns the full message, or empty if transactions had to be requested. */
    public Optional<Bytes> received(NodeId from, byte[] payload) throws MalformedException {
        CompactWire.Compact compact = CompactWire.decodeCompact(payload);
        Map<Hash, EncodedTransaction> held = mempool.withLeaves(references(compact));
        Bytes[] transactions = new Bytes[compact.parts().size()];
        List<Integer> missing = new ArrayList<>();
        for (int i = 0; i < transactions.length; i++) {
            CompactWire.Part part = compact.parts().get(i);
            EncodedTransaction own = part.isReference() ? held.get(part.leaf()) : null;
            transactions[i] = own == null ? part.bytes() : own.bytes();
            if (transactions[i] == null) {
                missing.add(i);
            }
        }
        if (missing.isEmpty()) {
            return assemble(from, compact, transactions);
        }
        synchronized (waiting) {
            waiting.put(from, new Waiting(compact, transactions, missing));
        }
        sendRequest.accept(from, CompactWire.encode(new CompactWire.Want(compact.number(), missing)));
        return Optional.empty();
    }

    /** Rejects duplicate references, which no block has, so a message cannot expand beyond the mempool's content. */
    private static List<Hash> references(CompactWire.Compact compact) throws MalformedException {
        List<Hash> leaves = new ArrayList<>(compact.parts().size());
        Set<Hash> seen = new HashSet<>();
        for (CompactWire.Part part : compact.parts()) {
            if (part.isReference()) {
                if (!seen.add(part.leaf())) {
                    throw new MalformedException("a transaction is referred to twice");
                }
                leaves.add(part.leaf());
            }
        }
        return leaves;
    }

    /** Handles requested transactions. Returns the full message, or empty if no message is waiting for them. */
    public Optional<Bytes> filled(NodeId from, byte[] payload) throws MalformedException {
        Waiting open;
        synchronized (waiting) {
            open = waiting.get(from);
        }
        if (open == null) {
            return Optional.empty();
        }
        CompactWire.Fill fill = CompactWire.decodeFill(payload);
        synchronized (waiting) {
            if (open.compact.number() != fill.number() || !waiting.remove(from, open)) {
                return Optional.empty();
            }
        }
        if (fill.transactions().size() != open.missing.size()) {
            throw new MalformedException(fill.transactions().size() + " transactions received instead of the "
                    + open.missing.size() + " requested");
        }
        for (int i = 0; i < open.missing.size(); i++) {
            int index = open.missing.get(i);
            Bytes transaction = fill.transactions().get(i);
            if (!MerkleTree.leafHash(transaction)
                    .equals(open.compact.parts().get(index).leaf())) {
                throw new MalformedException("received a transaction that was not requested");
            }
            open.transactions[index] = transaction;
        }
        return assemble(from, open.compact, open.transactions);
    }

    /** Discards the pending message of a disconnected peer. */
    public void disconnected(NodeId peer) {
        synchronized (waiting) {
            waiting.remove(peer);
            spent.remove(peer);
        }
    }

    private boolean tryConsume(NodeId from, long size) {
        long now = nanoTime.getAsLong();
        synchronized (waiting) {
            Spent before = spent.getOrDefault(from, new Spent(0, now));
            double paidBack = (now - before.atNanos) * (MAX_BYTES_PER_SECOND / 1e9);
            double bytes = Math.max(0, before.bytes - paidBack);
            boolean may = bytes + size <= MAX_BURST_BYTES;
            spent.put(from, new Spent(may ? bytes + size : bytes, now));
            return may;
        }
    }

    private Optional<Bytes> assemble(NodeId from, CompactWire.Compact compact, Bytes[] transactions)
            throws MalformedException {
        long size = 4L + compact.rest().size();
        for (Bytes transaction : transactions) {
            size += 4 + transaction.size();
        }
        if (size > MessageKind.CONSENSUS.maxBytes()) {
            throw new MalformedException("the whole message would have " + size + " bytes");
        }
        if (!tryConsume(from, size)) {
            return Optional.empty();
        }
        CanonicalWriter out = new CanonicalWriter((int) size)
                .raw(compact.rest().view(0, compact.offset()))
                .u32(transactions.length);
        for (Bytes transaction : transactions) {
            out.bytes32(transaction);
        }
        int after = compact.offset();
        return Optional.of(out.raw(compact.rest().view(after, compact.rest().size() - after))
                .toBytes());
    }
}
