package org.tallystick.internal.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.MessageKind;

/**
 * Finds the validators that caused a fork, on a ledger with stake or voting power. Two nodes on different branches show each other
 * the certificates of their last final round in each epoch. In the epoch of the fork, one of them has passed the other's last
 * round with a certificate that contradicts it. That node shows this one too, so both hold the evidence.
 *
 * <p>Any peer can claim a fork. It then gets a few answers in ten seconds, and only signatures convict. Any thread may call this.
 */
public final class ForkInquiry {
    /** How long a node that has met the other branch stays connected before it fails. */
    private static final Duration HEARING = Duration.ofSeconds(3);

    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

    /** The turns that a peer has in a window: enough for an exchange begun by each side. */
    private static final int MAX_TURNS = 8;

    /** Those of all nodes together that are no validators. A new key costs nothing, and a turn thousands of reads. */
    private static final int MAX_TURNS_OF_OTHERS = 64;

    private static final int MAX_WAITING_KIB = 2 * ForkTestimony.MAX_BYTES / 1_024;

    private final EvidencePool pool;
    private final FinalChain chain;
    private final EvidenceVerifier judge;
    private final PeerNetwork peers;
    private final NodeRuntime runtime;
    private final Executor thread;
    private final boolean hasStake;
    private final KeptCertificates kept;
    private final EvidenceQueue waiting;
    private final Map<NodeId, Integer> turns = new HashMap<>(); // on the thread; in this window
    private int turnsOfOthers; // on the thread; in this window
    private long windowStart; // on the thread

    ForkInquiry(
            EvidencePool pool,
            FinalChain chain,
            EvidenceVerifier judge,
            PeerNetwork peers,
            NodeRuntime runtime,
            Executor thread,
            boolean hasStake) {
        this.hasStake = hasStake;
        this.pool = pool;
        this.chain = chain;
        this.judge = judge;
        this.peers = peers;
        this.runtime = runtime;
        this.thread = thread;
        this.kept = new KeptCertificates(chain, judge);
        this.waiting = new EvidenceQueue(chain, MAX_WAITING_KIB, thread, this::runWhenOthersHaveATurn);
    }

    /** Whether a consensus message is one for {@link #received}. */
    public static boolean isTestimony(byte[] payload) {
        return payload.length > 0 && payload[0] == ForkTestimony.KIND;
    }

    void keep(Effect.KeepCertificate effect) {
        if (isActive()) {
            kept.keep(effect);
        }
    }

    /** Equal stakes give the power 1 to all, so the powers alone do not tell. */
    private boolean isActive() {
        return hasStake || chain.head().epochInfo().config().validators().hasPowers();
    }

    /** Begins an exchange with a peer whose last final block is not the one that is final here at that height. May block. */
    public void compare(NodeId peer, long height, Hash block) {
        if (isActive() && height <= chain.head().height()) {
            StorageException.unlessCorrupt(() -> chain.reader().hash(height))
                    .filter(own -> !own.equals(block))
                    .ifPresent(own -> suspect(peer));
        }
    }

    private void suspect(NodeId peer) {
        enqueue(peer, 0, () -> {
            if (turnOf(peer) == 1) {
                testify(peer, ForkTestimony.MAX_REPLIES, new LinkedHashSet<>());
            }
        });
    }

    /** This node has met a certified block of another branch. It must fail, but its certificates may be the only proof. */
    public void beforeFailing(Runnable fail) {
        if (isActive()) {
            peers.peers().forEach(peer -> suspect(peer.id()));
            runtime.schedule(HEARING, fail);
        } else {
            fail.run();
        }
    }

    /** A peer shows certificates. */
    public void received(NodeId peer, byte[] payload) {
        enqueue(peer, payload.length, () -> {
            try {
                if (isActive() && turnOf(peer) <= MAX_TURNS) {
                    examine(peer, ForkTestimony.decode(payload));
                }
            } catch (MalformedException e) {
                peers.penalize(peer, "malformed testimony: " + e.getMessage());
            }
        });
    }

    private void enqueue(NodeId peer, int bytes, Runnable task) {
        waiting.add(peer, bytes, () -> {
            try {
                task.run();
            } catch (StorageException e) {
                e.requireCorrupt(); // a peer must not stop this node by asking for a damaged record
            }
        });
    }

    void disconnected(NodeId peer) {
        waiting.disconnected(peer);
    }

    /** Runs a task for a node that is no validator, in the next window if those nodes have had all their turns in this one. */
    private void runWhenOthersHaveATurn(Runnable task) {
        thread.execute(() -> {
            long rest = WINDOW_NANOS - (runtime.nanoTime() - windowStart);
            if (turnsOfOthers < MAX_TURNS_OF_OTHERS || rest <= 0) {
                task.run();
            } else {
                runtime.schedule(Duration.ofNanos(rest), () -> runWhenOthersHaveATurn(task));
            }
        });
    }

    /** Counts a turn of a peer, and returns its number in the present window, from 1. */
    private int turnOf(NodeId peer) {
        if (turns.isEmpty() || runtime.nanoTime() - windowStart >= WINDOW_NANOS) {
            windowStart = runtime.nanoTime();
            turns.clear();
            turnsOfOthers = 0;
        }
        if (!waiting.isValidator(peer) && turns.getOrDefault(peer, 0) < MAX_TURNS) {
            turnsOfOthers++;
        }
        return turns.merge(peer, 1, Integer::sum);
    }

    private void examine(NodeId peer, ForkTestimony testimony) {
        Set<Bytes> reply = new LinkedHashSet<>();
        Set<Long> epochs = new LinkedHashSet<>();
        for (Bytes theirs : testimony.certificates()) {
            Optional<Round> round = judge.roundOf(theirs);
            if (round.isPresent()) {
                epochs.add(round.get().epoch());
                kept.of(round.get()).stream()
                        .filter(own -> convicts(round.get(), own, theirs))
                        .forEach(reply::add);
            }
        }
        if (testimony.replies() > 0) {
            epochs.forEach(epoch -> reply.addAll(kept.lastOf(epoch)));
            testify(peer, testimony.replies() - 1, reply);
        }
    }

    /** Hands the evidence in two certificates to the pool. Stops at the first false signature. */
    private boolean convicts(Round round, Bytes own, Bytes theirs) {
        List<Evidence> found = pool.config(round.epoch())
                .map(config -> judge.conflicts(chain.head().header().chainId(), config.validators(), own, theirs))
                .orElse(List.of());
        return !found.isEmpty() && found.stream().allMatch(pool::convict);
    }

    /** Sends some certificates, and after them those of the last final round of each recent epoch. */
    private void testify(NodeId peer, int replies, Set<Bytes> certificates) {
        long now = chain.head().epochInfo().config().epoch();
        for (long epoch = now; epoch >= 0 && epoch > now - KeptCertificates.MAX_EPOCHS; epoch--) {
            certificates.addAll(kept.lastOf(epoch));
        }
        peers.send(
                peer,
                MessageKind.CONSENSUS,
                ForkTestimony.of(replies, certificates).encode());
    }
}
