package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Rejection;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.TransactionDecoder;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.mempool.Mempool.Admission;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.GossipItem;

/**
 * The admission pipeline for transactions from peers. I/O threads only queue the bytes. A worker thread decodes and filters
 * them, verifies the signatures, adds the transaction to the mempool, and relays it. A peer that sends an invalid one is
 * penalized. The transactions of one message, such as a run, pass these steps together and in order, but each is judged alone.
 * Thread-safe.
 */
public final class TransactionGossip {
    private final NodeLifecycle lifecycle;
    private final PayerResolver payers;
    private final AdmissionFilter filter;
    private final VerificationQueue queue;
    private final MempoolCoordinator coordinator;
    private final PeerNetwork peerNetwork;
    private final TransactionBroadcaster broadcaster;

    public TransactionGossip(
            NodeLifecycle lifecycle,
            PayerResolver payers,
            AdmissionFilter filter,
            VerificationQueue queue,
            MempoolCoordinator coordinator,
            PeerNetwork peerNetwork,
            TransactionBroadcaster broadcaster) {
        this.lifecycle = lifecycle;
        this.payers = payers;
        this.filter = filter;
        this.queue = queue;
        this.coordinator = coordinator;
        this.peerNetwork = peerNetwork;
        this.broadcaster = broadcaster;
    }

    /** Receives the encoded transactions of one message. Never blocks. */
    public void onTransactions(NodeId from, List<GossipItem> items) {
        if (!lifecycle.isAlive()) {
            return;
        }
        List<GossipItem> accepted = new ArrayList<>(items.size());
        for (GossipItem item : items) {
            if (filter.acceptsFrom(from, item.payload().size())) {
                accepted.add(item);
            }
        }
        queue.addRemote(sourceOf(from), accepted, item -> new RemoteEntry(from, item.id(), item.payload()));
    }

    /**
     * Returns a condition that holds until as many transactions have been verified or dropped as are waiting now. Later arrivals
     * do not extend it.
     */
    public BooleanSupplier currentBacklog() {
        return queue.remoteBacklog();
    }

    /** See {@link PayerResolver#sourceOf}. */
    public Object sourceOf(NodeId peer) {
        return payers.sourceOf(peer);
    }

    /** The steps that run on a worker thread. */
    private final class RemoteEntry implements SignatureBatcher.Entry {
        private final NodeId from;
        private final Hash claimedId;
        private final Bytes payload;

        RemoteEntry(NodeId from, Hash claimedId, Bytes payload) {
            this.from = from;
            this.claimedId = claimedId;
            this.payload = payload;
        }

        @Override
        public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
            if (!filter.acceptsFrom(from, payload.size())) { // the peer may have been muted meanwhile
                return Optional.empty();
            }
            return decode(decoder)
                    .filter(transaction ->
                            !coordinator.contains(claimedId) && filter.isWorthVerifying(from, transaction));
        }

        private Optional<EncodedTransaction> decode(TransactionDecoder decoder) {
            try {
                EncodedTransaction transaction = decoder.decode(payload);
                if (transaction.id().equals(claimedId)) {
                    return Optional.of(transaction);
                }
                peerNetwork.penalize(from, "a transaction with a wrong id");
            } catch (MalformedException e) {
                peerNetwork.penalize(from, "malformed transaction: " + e.getMessage());
            }
            return Optional.empty();
        }

        @Override
        public void onBadCall(EncodedTransaction transaction, Rejection rejection) {
            filter.onBadCall(from, transaction);
        }

        @Override
        public void onVerified(EncodedTransaction transaction, boolean isValid, AdmittedBatch admitted) {
            if (!isValid) {
                if (filter.acceptsFrom(from, payload.size())) { // an earlier one of this batch may have muted the peer
                    peerNetwork.penalize(from, "a transaction with a bad signature");
                }
                filter.onInvalidSignature(from);
            } else if (coordinator.addRemote(transaction) instanceof Admission.Added added) {
                broadcaster.relay(from, transaction);
                if (added.ready()) {
                    admitted.markReady();
                }
            }
        }
    }
}
