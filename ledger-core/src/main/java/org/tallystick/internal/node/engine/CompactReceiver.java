package org.tallystick.internal.node.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.support.internal.KeyedRateLimiter;
import org.tallystick.support.internal.RateLimit;

/**
 * Reconstructs compact messages from the mempool, and requests missing transactions from the sender. Thread-safe.
 *
 * <p>A missing transaction is requested only if it is not likely to be in flight already, by gossip or for an earlier copy of the
 * block, or to await its signature check. Every such wait is limited, since a peer can simulate a transfer.
 *
 * <p>A sender's pending messages are limited in number and size; the oldest is evicted. A compact message can expand to
 * thousands of times its size, so a sender's messages above {@link #MAX_BYTES_PER_SECOND} are dropped. Both cases are
 * equivalent to message loss.
 */
public final class CompactReceiver {
    /** A message with missing transactions. */
    private static final class Waiting {
        final NodeId from;
        final CompactWire.Compact compact;
        final boolean isResent;
        final long since;
        final BooleanSupplier isBacklogPending;
        final Bytes[] transactions;
        final Map<Hash, Integer> missing = new LinkedHashMap<>(); // indices by leaf hash, ascending
        long bytes;
        boolean wasBacklogPending; // before the last look-up in the mempool
        boolean isRequested;
        long activeAt; // when the sender was last seen sending, or was asked

        Waiting(NodeId from, byte[] payload, long now, BooleanSupplier isBacklogPending) throws MalformedException {
            this.from = from;
            this.isBacklogPending = isBacklogPending;
            this.compact = CompactWire.decodeCompact(payload);
            this.isResent = CompactSender.kindOf(payload) == CompactSender.Kind.RESENT;
            this.since = now;
            this.activeAt = now - ACTIVE_NANOS;
            this.transactions = new Bytes[compact.parts().size()];
            this.bytes = payload.length + (long) BYTES_PER_PART * transactions.length;
            for (int i = 0; i < transactions.length; i++) {
                CompactWire.Part part = compact.parts().get(i);
                transactions[i] = part.bytes();
                // No block has duplicates. Without them, a message cannot expand beyond the mempool's content.
                if (part.isReference() && missing.put(part.leaf(), i) != null) {
                    throw new MalformedException("a transaction is referred to twice");
                }
            }
        }

        boolean put(Hash leaf, Bytes transaction) {
            Integer index = missing.remove(leaf);
            if (index != null) {
                transactions[index] = transaction;
                bytes += transaction.size();
            }
            return index != null;
        }
    }

    /** Sustained rate limit on a sender's reconstructed messages, in bytes per second. */
    static final long MAX_BYTES_PER_SECOND = 64L << 20;

    /** The burst limit in bytes: twice the maximum message size. */
    static final long MAX_BURST_BYTES = 2L * MessageKind.CONSENSUS.maxBytes();

    private static final RateLimit BYTE_LIMIT =
            RateLimit.perSecond(MAX_BYTES_PER_SECOND).withBurst(MAX_BURST_BYTES);

    /** The approximate heap usage of a decoded reference. */
    private static final int BYTES_PER_PART = 128;

    private static final Duration MAX_IDLE = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    /** How long a transfer counts as active after its last message, which may still await its signature check. */
    private static final long ACTIVE_NANOS = 200_000_000;
    /** A proposer on a slow link refers to a large transaction while a send window of it is still queued, whatever the timeout. */
    private static final long MIN_TRANSFER_WAIT_NANOS = 500_000_000;

    /** For how many view timeouts a transfer from one node delays a request for the same block to another. */
    private static final int MAX_TRANSFER_TIMEOUTS = 4;

    private final Mempool mempool;
    private final PeerNetwork peerNetwork;
    private final NodeRuntime runtime;
    private final LongSupplier viewTimeoutMillis;
    private final Consumer<EngineEvent.Received> engine;
    private final BiConsumer<NodeId, EncodedTransaction> admission;
    private final Supplier<BooleanSupplier> currentBacklog;
    private final Map<NodeId, Deque<Waiting>> waiting = new HashMap<>(); // guarded by itself; oldest first
    private final KeyedRateLimiter<NodeId> rateLimiter = new KeyedRateLimiter<>(BYTE_LIMIT); // guarded by waiting
    private OptionalLong deferringSince = OptionalLong.empty(); // guarded by waiting
    private volatile long largeTransactionAt;
    private volatile long maxBytesPerSender = MAX_BURST_BYTES;

    /**
     * Creates a receiver.
     *
     * @param engine receives the reconstructed messages
     * @param admission receives requested transactions, so that they need not be transferred again if the block fails
     * @param currentBacklog returns a condition that holds while the transactions received so far await their signature checks
     */
    public CompactReceiver(
            Mempool mempool,
            PeerNetwork peerNetwork,
            NodeRuntime runtime,
            LongSupplier viewTimeoutMillis,
            Consumer<EngineEvent.Received> engine,
            BiConsumer<NodeId, EncodedTransaction> admission,
            Supplier<BooleanSupplier> currentBacklog) {
        this.currentBacklog = currentBacklog;
        this.mempool = mempool;
        this.peerNetwork = peerNetwork;
        this.runtime = runtime;
        this.viewTimeoutMillis = viewTimeoutMillis;
        this.engine = engine;
        this.admission = admission;
        this.largeTransactionAt = runtime.nanoTime() - ACTIVE_NANOS;
    }

    /** Notes that a transaction of this size in bytes has arrived, and may soon be in the mempool. */
    public void onTransaction(int size) {
        if (EncodedTransaction.isLarge(size)) {
            largeTransactionAt = runtime.nanoTime();
        }
    }

    /** Whether large transactions or other large messages are arriving. */
    public boolean isDataArriving() {
        return runtime.nanoTime() - largeTransactionAt < ACTIVE_NANOS || peerNetwork.isReceiving();
    }

    /**
     * Limits a validator's incomplete messages to a share of a heap, but allows at least {@code minBytes} and the references of two
     * blocks with {@code maxTransactions} each.
     */
    public void limitToHeap(long heapBytes, long minBytes, int maxTransactions) {
        long references = 2L * maxTransactions * (BYTES_PER_PART + 2 * Hash.SIZE);
        long share = HeapBudget.VALIDATOR_MESSAGES.bytes(heapBytes) / 4;
        maxBytesPerSender = Math.min(MAX_BURST_BYTES, Math.max(minBytes + references, share));
    }

    /** Whether a block is about to be complete, since its transactions are arriving. */
    public boolean isReconstructing() {
        synchronized (waiting) {
            return waiting.values().stream().flatMap(Deque::stream).anyMatch(this::isActive);
        }
    }

    private boolean isActive(Waiting message) {
        long idle = runtime.nanoTime() - message.activeAt;
        return !message.isRequested
                || idle < ACTIVE_NANOS
                || (idle < MAX_IDLE.toNanos()
                        && peerNetwork.linkStatus(message.from).isReceiving());
    }

    /** Handles a compact message. */
    void received(NodeId from, byte[] payload) throws MalformedException {
        Waiting message = new Waiting(from, payload, runtime.nanoTime(), currentBacklog.get());
        synchronized (waiting) {
            Optional<Waiting> earlier = find(from, message.compact.number());
            earlier.filter(other -> other.compact.parts().equals(message.compact.parts()))
                    .ifPresent(other -> inherit(message, other));
            resolve(message);
            if (!message.missing.isEmpty() && message.isResent && isBeingFetched(message)) {
                return; // the engine sends or requests it again if that transfer fails
            }
            earlier.ifPresent(this::remove);
            waiting.computeIfAbsent(from, absent -> new ArrayDeque<>()).add(message);
            advance(message);
        }
    }

    private static void inherit(Waiting message, Waiting earlier) {
        for (int i = 0; i < earlier.transactions.length; i++) {
            if (message.transactions[i] == null && earlier.transactions[i] != null) {
                message.put(message.compact.parts().get(i).leaf(), earlier.transactions[i]);
            }
        }
    }

    private Optional<Waiting> find(NodeId from, long number) {
        return Stream.ofNullable(waiting.get(from))
                .flatMap(Deque::stream)
                .filter(message -> message.compact.number() == number)
                .findAny();
    }

    private void remove(Waiting message) {
        waiting.get(message.from).remove(message);
    }

    private void resolve(Waiting message) {
        message.wasBacklogPending = message.isBacklogPending.getAsBoolean();
        mempool.withLeaves(List.copyOf(message.missing.keySet()))
                .forEach((leaf, held) -> message.put(leaf, held.bytes()));
    }

    private boolean isBeingFetched(Waiting message) {
        long now = runtime.nanoTime();
        return waiting.values().stream()
                .flatMap(Deque::stream)
                .filter(other -> other.missing.keySet().containsAll(message.missing.keySet()))
                .filter(this::isActive)
                .anyMatch(other -> other.from.equals(message.from) || mayDeferToOthers(now));
    }

    /** Allows deferral during half of the time, since a Byzantine validator can always have a transfer in progress. */
    private boolean mayDeferToOthers(long now) {
        long period = MAX_TRANSFER_TIMEOUTS * viewTimeoutNanos();
        if (deferringSince.isEmpty() || now - deferringSince.getAsLong() >= 2 * period) {
            deferringSince = OptionalLong.of(now);
        }
        return now - deferringSince.getAsLong() < period;
    }

    private long viewTimeoutNanos() {
        return viewTimeoutMillis.getAsLong() * 1_000_000;
    }

    /** Delivers a complete message. Otherwise waits for its transactions, or requests them. */
    private void advance(Waiting message) throws MalformedException {
        if (message.missing.isEmpty()) {
            remove(message);
            assemble(message.from, message.compact, message.transactions)
                    .ifPresent(whole -> engine.accept(new EngineEvent.Received(message.from, whole)));
        } else if (!message.isRequested) {
            long now = runtime.nanoTime();
            if (mempool.isRecentlyFinal(message.missing.keySet().iterator().next())) {
                remove(message); // the block is final, or conflicts with a final one
            } else if (mayArriveByGossip(message, now)) {
                schedulePoll(message.from, message.compact.number(), message.since, message.missing.size());
            } else {
                message.isRequested = true;
                message.activeAt = now;
                CompactWire.Want want =
                        new CompactWire.Want(message.compact.number(), List.copyOf(message.missing.values()));
                peerNetwork.send(message.from, MessageKind.CONSENSUS, CompactWire.encode(want));
            }
        }
        trim(waiting.get(message.from));
    }

    /** A proposer that is sending something may use up the whole view; other peers only a part of it. */
    private boolean mayArriveByGossip(Waiting message, long now) {
        long waited = now - message.since;
        if (peerNetwork.linkStatus(message.from).isReceiving()) {
            message.activeAt = now;
        }
        return waited < viewTimeoutNanos() / 2
                ? message.wasBacklogPending || isDataArriving()
                : waited < Math.max(viewTimeoutNanos(), MIN_TRANSFER_WAIT_NANOS)
                        && now - message.activeAt < ACTIVE_NANOS;
    }

    /** A poll costs time for each missing transaction, so the interval grows with their number. It retains no message. */
    private void schedulePoll(NodeId from, long number, long since, int missing) {
        Duration delay = POLL_INTERVAL.plusMillis(missing / 100);
        runtime.schedule(delay, () -> runtime.parallel().execute(() -> poll(from, number, since)));
    }

    private void poll(NodeId from, long number, long since) {
        synchronized (waiting) {
            Optional<Waiting> message = find(from, number).filter(found -> found.since == since);
            try {
                if (message.isPresent()) {
                    resolve(message.get());
                    advance(message.get());
                }
            } catch (MalformedException e) {
                peerNetwork.penalize(from, "malformed consensus message: " + e.getMessage());
            }
        }
    }

    private void trim(Deque<Waiting> ofSender) {
        long bytes = ofSender.stream().mapToLong(message -> message.bytes).sum();
        while (ofSender.size() > CompactSender.MAX_CACHED_BLOCKS
                || bytes > maxBytesPerSender
                || isAbandoned(ofSender.peek())) {
            bytes -= ofSender.remove().bytes;
        }
    }

    private boolean isAbandoned(Waiting message) {
        return message != null && message.isRequested && runtime.nanoTime() - message.activeAt > MAX_IDLE.toNanos();
    }

    /** Handles requested transactions. Ignores any that no message is waiting for, since gossip may have been faster. */
    void filled(NodeId from, byte[] payload) throws MalformedException {
        CompactWire.Fill fill = CompactWire.decodeFill(payload);
        synchronized (waiting) {
            Waiting message =
                    find(from, fill.number()).filter(found -> found.isRequested).orElse(null);
            if (message == null) {
                return;
            }
            for (Bytes view : fill.transactions()) {
                Bytes transaction = Bytes.wrap(view.toArray()); // a view would retain the entire payload
                if (message.put(MerkleTree.leafHash(transaction), transaction)) {
                    message.activeAt = runtime.nanoTime();
                    keep(message, transaction);
                }
            }
            advance(message);
        }
    }

    private void keep(Waiting message, Bytes transaction) throws MalformedException {
        if (message.isResent || EncodedTransaction.isLarge(transaction.size())) {
            onTransaction(transaction.size());
            admission.accept(message.from, EncodedTransaction.decode(transaction));
        }
    }

    /** Discards the pending messages of a disconnected peer. */
    public void disconnected(NodeId peer) {
        synchronized (waiting) {
            waiting.remove(peer);
            rateLimiter.remove(peer);
        }
    }

    private boolean tryConsume(NodeId from, long size) {
        long now = runtime.nanoTime();
        synchronized (waiting) {
            return rateLimiter.tryAcquire(from, size, now);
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
