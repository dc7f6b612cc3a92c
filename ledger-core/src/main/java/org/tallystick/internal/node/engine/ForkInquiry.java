package org.tallystick.internal.node.engine;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.support.CapacityPool;

/**
 * Fork accountability: identifies the validators that caused a fork, which {@link ForkDetector} reports. Two nodes
 * on different branches exchange the certificates of their last final round in each epoch. In the epoch of the fork, one node
 * has passed the other's last round with a conflicting certificate. It sends that certificate too, so both hold the evidence.
 *
 * <p>Any peer can claim a fork, so responses are rate-limited per ten seconds, and only signatures count as evidence.
 * Thread-safe.
 */
public final class ForkInquiry {
    /** How long a node that has detected a fork stays connected before it fails. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

    /** Requests per peer and window: enough for one exchange started by each side. */
    private static final int MAX_REQUESTS_PER_PEER = 8;

    /** Combined limit for all non-validators. A new key is free, whereas a request costs thousands of reads. */
    private static final int MAX_NON_VALIDATOR_REQUESTS = 64;

    private static final int MAX_WAITING_KIB = 2 * ForkInquiryMessage.MAX_BYTES / 1_024;

    private final EvidencePool pool;
    private final FinalChain chain;
    private final EvidenceVerifier evidenceVerifier;
    private final PeerNetwork peers;
    private final NodeRuntime runtime;
    private final Executor thread;
    private final RoundCertificateIndex certificateIndex;
    private final EvidenceQueue waiting;
    // Thread-confined, and all for the current window.
    private final CapacityPool<NodeId> requests = CapacityPool.perOwner(MAX_REQUESTS_PER_PEER);
    private int nonValidatorRequests;
    private long windowStart;

    ForkInquiry(
            EvidencePool pool,
            FinalChain chain,
            EvidenceVerifier evidenceVerifier,
            PeerNetwork peers,
            NodeRuntime runtime,
            Executor thread) {
        this.pool = pool;
        this.chain = chain;
        this.evidenceVerifier = evidenceVerifier;
        this.peers = peers;
        this.runtime = runtime;
        this.thread = thread;
        this.certificateIndex = new RoundCertificateIndex(chain, evidenceVerifier);
        this.waiting = new EvidenceQueue(chain, MAX_WAITING_KIB, thread, this::runRateLimited);
    }

    /** Whether a consensus message should be passed to {@link #received}. */
    public static boolean isInquiryMessage(byte[] payload) {
        return payload.length > 0 && payload[0] == ForkInquiryMessage.KIND;
    }

    void retain(Effect.KeepCertificate effect) {
        certificateIndex.add(effect);
    }

    /** Starts an exchange with a peer that claims to be on another branch. */
    void startExchange(NodeId peer) {
        enqueue(peer, 0, () -> {
            if (tryCountRequest(peer) && requests.heldBy(peer) == 1) {
                sendCertificates(peer, ForkInquiryMessage.MAX_REPLIES, new LinkedHashSet<>());
            }
        });
    }

    /**
     * Called when this node has seen a certified block of another branch. It must fail, but its certificates may be the only
     * evidence.
     */
    void beforeFailing(Runnable fail) {
        peers.peers().forEach(peer -> startExchange(peer.id()));
        runtime.schedule(GRACE_PERIOD, fail);
    }

    /** Handles certificates from a peer. */
    public void received(NodeId peer, byte[] payload) {
        enqueue(peer, payload.length, () -> {
            try {
                if (tryCountRequest(peer)) {
                    examine(peer, ForkInquiryMessage.decode(payload));
                }
            } catch (MalformedException e) {
                peers.penalize(peer, "malformed fork inquiry: " + e.getMessage());
            }
        });
    }

    private void enqueue(NodeId peer, int bytes, Runnable task) {
        waiting.add(peer, bytes, () -> {
            try {
                task.run();
            } catch (StorageException e) {
                e.requireCorrupt(); // a peer must not stop this node by requesting a corrupt record
            }
        });
    }

    void disconnected(NodeId peer) {
        waiting.disconnected(peer);
    }

    /** Runs a task for a non-validator, deferring it to the next window if their combined limit is reached. */
    private void runRateLimited(Runnable task) {
        thread.execute(() -> {
            long rest = WINDOW_NANOS - (runtime.nanoTime() - windowStart);
            if (nonValidatorRequests < MAX_NON_VALIDATOR_REQUESTS || rest <= 0) {
                task.run();
            } else {
                runtime.schedule(Duration.ofNanos(rest), () -> runRateLimited(task));
            }
        });
    }

    /** Counts a peer's request; false if the peer has reached its limit for the current window. */
    private boolean tryCountRequest(NodeId peer) {
        if (requests.used() == 0 || runtime.nanoTime() - windowStart >= WINDOW_NANOS) {
            windowStart = runtime.nanoTime();
            requests.clear();
            nonValidatorRequests = 0;
        }
        boolean isWithinLimit = requests.tryAcquire(peer);
        if (isWithinLimit && !waiting.isValidator(peer)) {
            nonValidatorRequests++;
        }
        return isWithinLimit;
    }

    private void examine(NodeId peer, ForkInquiryMessage message) {
        Set<Bytes> reply = new LinkedHashSet<>();
        Set<Long> epochs = new LinkedHashSet<>();
        for (Bytes theirs : message.certificates()) {
            Optional<Round> round = evidenceVerifier.roundOf(theirs);
            if (round.isPresent()) {
                epochs.add(round.get().epoch());
                certificateIndex.of(round.get()).stream()
                        .filter(own -> extractEvidence(round.get(), own, theirs))
                        .forEach(reply::add);
            }
        }
        if (message.replies() > 0) {
            epochs.forEach(epoch -> reply.addAll(certificateIndex.lastOf(epoch)));
            sendCertificates(peer, message.replies() - 1, reply);
        }
    }

    /** Adds the evidence from two certificates to the pool. Stops at the first invalid signature. */
    private boolean extractEvidence(Round round, Bytes own, Bytes theirs) {
        List<Evidence> found = pool.config(round.epoch())
                .map(config ->
                        evidenceVerifier.conflicts(chain.head().header().chainId(), config.validators(), own, theirs))
                .orElse(List.of());
        return !found.isEmpty() && found.stream().allMatch(pool::addForkEvidence);
    }

    /** Sends the given certificates, followed by those for the last final round of each recent epoch. */
    private void sendCertificates(NodeId peer, int replies, Set<Bytes> certificates) {
        long now = chain.head().epochInfo().config().epoch();
        for (long epoch = now; epoch >= 0 && epoch > now - RoundCertificateIndex.MAX_EPOCHS; epoch--) {
            certificates.addAll(certificateIndex.lastOf(epoch));
        }
        peers.send(
                peer,
                MessageKind.CONSENSUS,
                ForkInquiryMessage.of(replies, certificates).encode());
    }
}
