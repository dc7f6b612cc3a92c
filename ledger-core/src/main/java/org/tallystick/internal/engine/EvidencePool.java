package org.tallystick.internal.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.codec.EvidenceCodec;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.state.StateReads;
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

/**
 * Keeps evidence of equivocation from this node's engine and from peers, and passes it on: each is verified before it is
 * believed, kept before it is spread, and spread once. A validator is worth a few proofs an epoch, and the whole ledger a
 * bounded number. When there is no more room, the first proof against a validator replaces the oldest one of a validator
 * with several; so no validator can hide behind many proofs against others. If there is none, it replaces a proof
 * of the earliest epoch, if that is before its own; so the signers of a fork always fit. What comes beyond is dropped.
 *
 * <p>With stake, a small validator can make proofs against itself in every epoch. So there a proof that would burn stake
 * replaces one that would not, whatever their epochs, and never the reverse. Such a proof is also spread again until it has
 * burned stake.
 */
public final class EvidencePool {
    /** Proofs kept against one validator in one epoch. */
    static final int MAX_OF_ONE = 4;

    /** Proofs kept in all. */
    static final int MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(EvidencePool.class);
    /** Of gossip: room for the proofs against a whole validator set, which a fork brings at once. */
    private static final int MAX_WAITING_KIB = 2 * MAX;

    private static final int MAX_GREETING = 16;

    private record Guilt(long epoch, PublicKey validator) {}

    private final Genesis genesis;
    private final Hash chainId;
    private final FinalChain chain;
    private final LedgerStore store;
    private final EvidenceVerifier judge;
    private final SignatureVerifier signatures;
    private final PeerNetwork peerNetwork;
    private final NodeLifecycle lifecycle;
    private final Executor thread;
    private final EvidenceQueue waiting;
    private final EvidenceReminder reminder;
    private final ForkInquiry forks;
    private final Map<Hash, Evidence> kept = new LinkedHashMap<>(); // guarded by itself; oldest first
    private final Map<Guilt, Integer> guilt = new HashMap<>(); // guarded by kept; looked up, never iterated

    public EvidencePool(
            Genesis genesis,
            FinalChain chain,
            LedgerStore store,
            EvidenceVerifier judge,
            SignatureVerifier signatures,
            PeerNetwork peerNetwork,
            NodeLifecycle lifecycle,
            NodeRuntime runtime) {
        this.genesis = genesis;
        this.chainId = GenesisCodec.chainId(genesis);
        this.chain = chain;
        this.store = store;
        this.judge = judge;
        this.signatures = signatures;
        this.peerNetwork = peerNetwork;
        this.lifecycle = lifecycle;
        this.thread = runtime.serial("evidence");
        this.waiting = new EvidenceQueue(chain, MAX_WAITING_KIB, thread, thread);
        this.reminder = new EvidenceReminder(runtime, thread, this::unpunished, this::pushToAll);
        this.forks = new ForkInquiry(
                this,
                chain,
                judge,
                peerNetwork,
                runtime,
                thread,
                genesis.trustingPeriod().isPresent());
        load();
    }

    /** Finds the evidence of a fork for this pool. */
    public ForkInquiry forks() {
        return forks;
    }

    private void load() {
        store.scan(ColumnFamily.EVIDENCE, new byte[0], null, (key, value) -> {
            try {
                remember(Hash.of(key), EvidenceCodec.decode(Bytes.wrap(value)));
            } catch (MalformedException e) {
                LOG.warn("skipping stored evidence that cannot be read: {}", e.getMessage());
            }
            return true;
        });
    }

    private void remember(Hash id, Evidence evidence) {
        synchronized (kept) {
            kept.put(id, evidence);
            guilt.merge(guiltOf(evidence), 1, Integer::sum);
        }
    }

    /** Everything that is kept, oldest first. */
    public List<Evidence> all() {
        synchronized (kept) {
            return List.copyOf(kept.values());
        }
    }

    /** Whether a proof is worth asking for. */
    public boolean wants(Hash id) {
        synchronized (kept) {
            return !kept.containsKey(id);
        }
    }

    /** The engine reports an equivocation in an epoch. */
    void accused(Effect.ReportEquivocation accuse, long epoch) {
        thread.execute(() -> {
            Optional<LedgerConfig> config = config(epoch);
            if (config.isPresent() && !accuse.first().equals(accuse.second())) {
                Validator guilty = config.get().validators().get(accuse.validator());
                LOG.warn("equivocation by validator {}: {}", guilty.name(), accuse.kind());
                keep(Evidence.of(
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

    /** A peer shows a proof. Called from I/O threads. */
    public void offered(NodeId from, Hash claimedId, byte[] payload) {
        waiting.add(from, payload.length, () -> consider(from, claimedId, payload));
    }

    private void consider(NodeId from, Hash claimedId, byte[] payload) {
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
        if (config.isEmpty() || !wants(id) || !hasRoom(evidence)) {
            return; // of an epoch that has not begun here, or nothing new
        }
        if (isProof(evidence)) {
            keep(evidence);
        } else {
            peerNetwork.penalize(from, "invalid evidence");
        }
    }

    /** Keeps unverified evidence if it is the first against its validator in its epoch. False if that is no proof. On the thread. */
    boolean convict(Evidence evidence) {
        synchronized (kept) {
            if (guilt.containsKey(guiltOf(evidence))) {
                return true;
            }
        }
        boolean isProof = isProof(evidence);
        if (isProof) {
            LOG.warn("a fork in epoch {} convicts {}: {}", evidence.epoch(), evidence.validator(), evidence.kind());
            keep(evidence);
        }
        return isProof;
    }

    private boolean isProof(Evidence evidence) {
        return config(evidence.epoch())
                .filter(config -> judge.proves(evidence, config.validators(), signatures))
                .isPresent();
    }

    private static Guilt guiltOf(Evidence evidence) {
        return new Guilt(evidence.epoch(), evidence.validator());
    }

    private boolean hasRoom(Evidence evidence) {
        int proofs = proofsLike(evidence);
        return isFull() ? proofs == 0 && superfluous(evidence).isPresent() : proofs < MAX_OF_ONE;
    }

    private boolean isFull() {
        synchronized (kept) {
            return kept.size() >= MAX;
        }
    }

    private int proofsLike(Evidence evidence) {
        synchronized (kept) {
            return guilt.getOrDefault(guiltOf(evidence), 0);
        }
    }

    /** The proof to be replaced by a new one; empty when there is room, or each is worth as much. On the thread. */
    private Optional<Hash> superfluous(Evidence newer) {
        if (!isFull()) {
            return Optional.empty();
        }
        List<Evidence> all = all();
        Optional<Evidence> repeated =
                all.stream().filter(proof -> proofsLike(proof) > 1).findFirst();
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

    /** Whether the ledger has stake, and evidence would burn none: it has done so, has expired, or is against no candidate. */
    private boolean isSpent(Evidence evidence) {
        if (genesis.staking().isEmpty()) {
            return false;
        }
        try (ChainView view = chain.view()) {
            StateReads state = view::state;
            Instant time = Instant.ofEpochMilli(view.head().header().timestamp());
            return config(evidence.epoch())
                    .filter(config -> BuiltInContracts.staking()
                            .wouldConvict(state.of(Genesis.STAKING_CONTRACT), evidence, config.validators(), time))
                    .isEmpty();
        }
    }

    private void forget(Hash id) {
        synchronized (kept) {
            guilt.computeIfPresent(guiltOf(kept.remove(id)), (of, proofs) -> proofs > 1 ? proofs - 1 : null);
        }
    }

    /** The validators and parameters of an epoch that has begun here. */
    public Optional<LedgerConfig> config(long epoch) {
        return epoch == 0 ? Optional.of(genesis.config()) : chain.reader().config(epoch);
    }

    private void keep(Evidence evidence) {
        Bytes encoded = EvidenceCodec.encode(evidence);
        Hash id = EvidenceCodec.id(encoded);
        if (!lifecycle.isAlive() || !wants(id) || !hasRoom(evidence)) {
            return;
        }
        Optional<Hash> given = superfluous(evidence);
        WriteBatch batch = new WriteBatch().put(ColumnFamily.EVIDENCE, id.toArray(), encoded.toArray());
        given.ifPresent(old -> batch.delete(ColumnFamily.EVIDENCE, old.toArray()));
        try {
            store.commit(batch);
        } catch (RuntimeException e) {
            lifecycle.fail(e);
            return;
        }
        given.ifPresent(this::forget);
        remember(id, evidence);
        if (isProof(evidence)) { // else the engine has no judge, and peers would take it ill
            peerNetwork.publish(Topic.EVIDENCE, id, encoded.toArray());
            remindOfUnpunished();
        }
    }

    /** A peer has connected; it may have missed what was spread before. */
    public void greet(NodeId peer) {
        List<Evidence> all = all();
        if (judge == EvidenceVerifier.NONE || all.isEmpty()) {
            return;
        }
        all.subList(Math.max(0, all.size() - MAX_GREETING), all.size()).forEach(proof -> push(proof, List.of(peer)));
        remindOfUnpunished();
    }

    /** A peer has left. */
    public void disconnected(NodeId peer) {
        waiting.disconnected(peer);
        forks.disconnected(peer);
    }

    private void remindOfUnpunished() {
        if (genesis.staking().isPresent()) {
            reminder.plan();
        }
    }

    private List<Evidence> unpunished() {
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
