package org.tallystick.internal.node.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Topic;
import org.tallystick.support.ThrottledLogger;

/**
 * Bounded pool of equivocation evidence from the local engine and from peers. Each item is verified, then persisted, then
 * gossiped once. The pool is limited per validator and epoch, and in total.
 *
 * <p>When it is full, the first item against a validator evicts the oldest item against a validator that has several, so no
 * validator can hide behind evidence against others. Failing that, it evicts an item of the earliest epoch, if that precedes
 * its own, so the signers of a fork always fit. Any other item is dropped.
 *
 * <p>With staking, a small validator can create evidence against itself in every epoch. Evidence that would slash stake
 * therefore evicts evidence that would not, regardless of epoch, and never the reverse. It is also rebroadcast until the stake
 * is slashed.
 */
public final class EvidencePool {
    /** Maximum number of items per validator and epoch. */
    static final int MAX_PER_OFFENDER = 4;

    /** Maximum number of items in total. */
    static final int MAX_SIZE = 1_024;

    private static final ThrottledLogger LOG = ThrottledLogger.of(EvidencePool.class);
    /** Gossip queue capacity: enough for evidence against an entire validator set, which a fork produces in one burst. */
    private static final int MAX_WAITING_KIB = 2 * MAX_SIZE;

    private static final int MAX_SENT_ON_CONNECT = 16;

    private record Offender(long epoch, PublicKey validator) {}

    private final Genesis genesis;
    private final Hash chainId;
    private final FinalChain chain;
    private final LedgerStore store;
    private final EvidenceVerifier evidenceVerifier;
    private final SignatureVerifier signatures;
    private final PeerNetwork peerNetwork;
    private final NodeLifecycle lifecycle;
    private final Executor thread;
    private final EvidenceQueue waiting;
    private final EvidenceRebroadcaster rebroadcaster;
    private final ForkInquiry forks;
    private final Map<Hash, Evidence> evidenceById = new LinkedHashMap<>(); // guarded by itself; oldest first
    private final Map<Offender, Integer> countByOffender =
            new HashMap<>(); // guarded by evidenceById; looked up, never iterated

    public EvidencePool(
            Genesis genesis,
            FinalChain chain,
            LedgerStore store,
            EvidenceVerifier evidenceVerifier,
            SignatureVerifier signatures,
            PeerNetwork peerNetwork,
            NodeLifecycle lifecycle,
            NodeRuntime runtime) {
        this.genesis = genesis;
        this.chainId = GenesisCodec.chainId(genesis);
        this.chain = chain;
        this.store = store;
        this.evidenceVerifier = evidenceVerifier;
        this.signatures = signatures;
        this.peerNetwork = peerNetwork;
        this.lifecycle = lifecycle;
        this.thread = runtime.serial("evidence");
        this.waiting = new EvidenceQueue(chain, MAX_WAITING_KIB, thread, thread);
        this.rebroadcaster = new EvidenceRebroadcaster(runtime, thread, this::slashable, this::pushToAll);
        this.forks = new ForkInquiry(this, chain, evidenceVerifier, peerNetwork, runtime, thread);
        load();
    }

    /** Returns the component that collects fork evidence for this pool. */
    public ForkInquiry forks() {
        return forks;
    }

    Executor thread() {
        return thread;
    }

    private void load() {
        store.scan(ColumnFamily.EVIDENCE, new byte[0], null, (key, value) -> {
            try {
                Hash id = CanonicalReader.whole(Bytes.wrap(key), "key", in -> in.hash("id"));
                index(id, EvidenceCodec.decode(Bytes.wrap(value)));
            } catch (MalformedException e) {
                LOG.warn("skipping stored evidence that cannot be read: {}", e.getMessage());
            }
            return true;
        });
    }

    private void index(Hash id, Evidence evidence) {
        synchronized (evidenceById) {
            evidenceById.put(id, evidence);
            countByOffender.merge(offenderOf(evidence), 1, Integer::sum);
        }
    }

    /** Returns all evidence, oldest first. */
    public List<Evidence> all() {
        synchronized (evidenceById) {
            return List.copyOf(evidenceById.values());
        }
    }

    /** Returns whether the evidence should be requested. */
    public boolean wants(Hash id) {
        synchronized (evidenceById) {
            return !evidenceById.containsKey(id);
        }
    }

    /** Handles an equivocation reported by the engine. */
    void onEquivocation(Effect.ReportEquivocation accuse, long epoch) {
        thread.execute(() -> {
            Optional<LedgerConfig> config = config(epoch);
            if (config.isPresent() && !accuse.first().equals(accuse.second())) {
                Validator guilty = config.get().validators().get(accuse.validator());
                LOG.about(guilty.key()).warn("equivocation by validator {}: {}", guilty.name(), accuse.kind());
                persist(Evidence.of(
                        chainId,
                        genesis.engine(),
                        epoch,
                        guilty.key(),
                        accuse.kind(),
                        accuse.first(),
                        accuse.second()));
            }
        });
    }

    /** Handles evidence from a peer. Called from I/O threads. */
    public void onReceived(NodeId from, Hash claimedId, byte[] payload) {
        waiting.add(from, payload.length, () -> process(from, claimedId, payload));
    }

    private void process(NodeId from, Hash claimedId, byte[] payload) {
        Evidence evidence;
        try {
            evidence = EvidenceCodec.decode(Bytes.wrap(payload));
        } catch (MalformedException e) {
            peerNetwork.penalize(from, "malformed evidence: " + e.getMessage());
            return;
        }
        Hash id = EvidenceCodec.id(Bytes.wrap(payload));
        if (!id.equals(claimedId)
                || !evidence.chainId().equals(chainId)
                || !evidence.engine().equals(genesis.engine())) {
            peerNetwork.penalize(from, "evidence with a wrong id, or of another ledger");
            return;
        }
        Optional<LedgerConfig> config = config(evidence.epoch());
        if (config.isEmpty() || !wants(id) || !hasCapacity(evidence)) {
            return; // from a future epoch, or redundant
        }
        if (isValid(evidence)) {
            persist(evidence);
        } else {
            peerNetwork.penalize(from, "invalid evidence");
        }
    }

    /**
     * Verifies and stores evidence if it is the first against its validator in its epoch. Returns false if it is invalid. Runs
     * on the pool's thread.
     */
    boolean addForkEvidence(Evidence evidence) {
        synchronized (evidenceById) {
            if (countByOffender.containsKey(offenderOf(evidence))) {
                return true;
            }
        }
        boolean isProof = isValid(evidence);
        if (isProof) {
            LOG.about(evidence.validator())
                    .warn(
                            "a fork in epoch {} convicts {}: {}",
                            evidence.epoch(),
                            evidence.validator(),
                            evidence.kind());
            persist(evidence);
        }
        return isProof;
    }

    private boolean isValid(Evidence evidence) {
        return config(evidence.epoch())
                .filter(config -> evidenceVerifier.proves(evidence, config.validators(), signatures))
                .isPresent();
    }

    private static Offender offenderOf(Evidence evidence) {
        return new Offender(evidence.epoch(), evidence.validator());
    }

    private boolean hasCapacity(Evidence evidence) {
        int proofs = countForOffender(evidence);
        return isFull() ? proofs == 0 && evictionCandidate(evidence).isPresent() : proofs < MAX_PER_OFFENDER;
    }

    private boolean isFull() {
        synchronized (evidenceById) {
            return evidenceById.size() >= MAX_SIZE;
        }
    }

    private int countForOffender(Evidence evidence) {
        synchronized (evidenceById) {
            return countByOffender.getOrDefault(offenderOf(evidence), 0);
        }
    }

    /**
     * Returns the item to evict for a new one; empty if there is capacity or no item has lower priority. Runs on the pool's
     * thread.
     */
    private Optional<Hash> evictionCandidate(Evidence newer) {
        if (!isFull()) {
            return Optional.empty();
        }
        List<Evidence> all = all();
        Optional<Evidence> repeated =
                all.stream().filter(proof -> countForOffender(proof) > 1).findFirst();
        if (repeated.isPresent() || isSpent(newer)) {
            return repeated.map(EvidenceCodec::id);
        }
        return all.stream()
                .filter(this::isSpent)
                .findFirst()
                .or(() -> all.stream()
                        .filter(proof -> proof.epoch() < newer.epoch())
                        .min(Comparator.comparingLong(Evidence::epoch)))
                .map(EvidenceCodec::id);
    }

    /**
     * Returns whether the ledger has staking and the evidence would slash nothing: it was applied, has expired, or concerns no
     * candidate.
     */
    private boolean isSpent(Evidence evidence) {
        if (genesis.staking().isEmpty()) {
            return false;
        }
        try (ChainView view = chain.view()) {
            StateReads state = view::state;
            Instant time = Instant.ofEpochMilli(view.head().header().timestamp());
            return config(evidence.epoch())
                    .filter(config -> BuiltInContracts.staking()
                            .wouldSlash(state.of(Genesis.STAKING_CONTRACT), evidence, config.validators(), time))
                    .isEmpty();
        }
    }

    private void evict(Hash id) {
        synchronized (evidenceById) {
            countByOffender.computeIfPresent(
                    offenderOf(evidenceById.remove(id)), (of, proofs) -> proofs > 1 ? proofs - 1 : null);
        }
    }

    /** Returns the validators and parameters of an epoch that this node has reached. */
    public Optional<LedgerConfig> config(long epoch) {
        return epoch == 0 ? Optional.of(genesis.config()) : chain.reader().config(epoch);
    }

    private void persist(Evidence evidence) {
        Bytes encoded = EvidenceCodec.encode(evidence);
        Hash id = EvidenceCodec.id(encoded);
        if (!lifecycle.isAlive() || !wants(id) || !hasCapacity(evidence)) {
            return;
        }
        Optional<Hash> given = evictionCandidate(evidence);
        WriteBatch batch = new WriteBatch().put(ColumnFamily.EVIDENCE, id.toArray(), encoded.toArray());
        given.ifPresent(old -> batch.delete(ColumnFamily.EVIDENCE, old.toArray()));
        try {
            store.commit(batch);
        } catch (RuntimeException e) {
            lifecycle.fail(e);
            return;
        }
        given.ifPresent(this::evict);
        index(id, evidence);
        if (isValid(evidence)) { // otherwise the engine has no verifier, and peers would penalize this node
            peerNetwork.publish(Topic.EVIDENCE, id, encoded.toArray());
            scheduleRebroadcast();
        }
    }

    /** Sends evidence to a newly connected peer, which may have missed earlier gossip. */
    public void onConnected(NodeId peer) {
        List<Evidence> all = all();
        if (evidenceVerifier == EvidenceVerifier.NONE || all.isEmpty()) {
            return;
        }
        all.subList(Math.max(0, all.size() - MAX_SENT_ON_CONNECT), all.size())
                .forEach(proof -> push(proof, List.of(peer)));
        scheduleRebroadcast();
    }

    /** Handles a peer's disconnection. */
    public void disconnected(NodeId peer) {
        waiting.disconnected(peer);
        forks.disconnected(peer);
    }

    private void scheduleRebroadcast() {
        if (genesis.staking().isPresent()) {
            rebroadcaster.schedule();
        }
    }

    private List<Evidence> slashable() {
        return lifecycle.isAlive()
                ? all().stream().filter(proof -> !isSpent(proof)).toList()
                : List.of();
    }

    private void pushToAll(Evidence evidence) {
        push(evidence, peerNetwork.peers().stream().map(PeerInfo::id).toList());
    }

    private void push(Evidence evidence, List<NodeId> peers) {
        Bytes encoded = EvidenceCodec.encode(evidence);
        peerNetwork.push(peers, Topic.EVIDENCE, EvidenceCodec.id(encoded), encoded.toArray());
    }
}
