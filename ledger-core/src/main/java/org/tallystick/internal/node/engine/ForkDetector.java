package org.tallystick.internal.node.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.api.Health;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.ProofGenerator;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.engine.ForkDetectorMessage.Probe;
import org.tallystick.internal.node.engine.ForkDetectorMessage.Report;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.support.ThrottledLogger;

/**
 * Detects that two different blocks are final at one height, with any engine whose certificates prove finality.
 *
 * <p>A peer's status that conflicts with the local chain starts a binary search for an epoch in which the two nodes have the
 * same validators and different blocks. The node with more blocks in that epoch can then prove both. Only verified
 * {@link ForkEvidence} is reported, persisted and forwarded; a mere claim costs one small response. Thread-safe.
 */
public final class ForkDetector {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ForkDetector.class);

    private record ClaimedHead(long height, Hash block) {}

    private final Genesis genesis;
    private final FinalChain chain;
    private final Function<Parameters, FinalityVerifier> finality;
    private final SignatureVerifier signatures;
    private final PeerNetwork peers;
    private final EvidencePool pool;
    private final EvidenceQueue queue;
    private final ForkReportStore reportStore;
    private final boolean hasFinality;

    /** The heads above this node's, one per connected peer. An idle peer does not repeat its status. */
    private final Map<NodeId, ClaimedHead> ahead = new ConcurrentSkipListMap<>();

    public ForkDetector(
            Genesis genesis,
            FinalChain chain,
            LedgerStore store,
            Function<Parameters, FinalityVerifier> finality,
            SignatureVerifier signatures,
            PeerNetwork peers,
            EvidencePool pool) {
        this.genesis = genesis;
        this.chain = chain;
        this.finality = finality;
        this.signatures = signatures;
        this.peers = peers;
        this.pool = pool;
        this.queue = new EvidenceQueue(chain, ForkDetectorMessage.MAX_BYTES / 1_024, pool.thread(), pool.thread());
        this.reportStore = new ForkReportStore(store);
        this.hasFinality = finality.apply(genesis.parameters()).supportsLightClients();
    }

    /** Whether a consensus message should be passed to {@link #received}. */
    public static boolean handles(byte[] payload) {
        return payload.length > 0
                && (payload[0] == ForkDetectorMessage.PROBE || payload[0] == ForkDetectorMessage.REPORT);
    }

    /** Returns the evidence of the fork that the operator has not acknowledged yet. */
    public Optional<ForkEvidence> evidence() {
        return reportStore.reported();
    }

    /** Ends the current report. */
    public CompletableFuture<Void> acknowledge() {
        BlockState head = chain.head();
        return CompletableFuture.runAsync(
                () -> reportStore.acknowledge(head.epochInfo().config().epoch(), head.height()), pool.thread());
    }

    /** Compares a peer's last final block with the local chain, now or once that has the height. May block. */
    public void compare(NodeId peer, long height, Hash block) {
        BlockState head = chain.head();
        if (height > head.height()) {
            ahead.put(peer, new ClaimedHead(height, block));
            return;
        }
        Optional<Hash> own = height == head.height()
                ? Optional.of(head.hash())
                : StorageException.unlessCorrupt(() -> chain.reader().hash(height));
        if (hasFinality && own.isPresent() && !own.get().equals(block)) {
            startSearch(peer);
            pool.forks().startExchange(peer);
        }
    }

    /** Compares the peers' heads that this node has reached since their status. Called periodically; never blocks. */
    public void compareReachedHeads() {
        if (ahead.isEmpty()) {
            return;
        }
        ahead.keySet().retainAll(peers.peers().stream().map(PeerInfo::id).collect(Collectors.toSet()));
        ahead.forEach((peer, claim) -> {
            if (claim.height() <= chain.head().height() && ahead.remove(peer, claim)) {
                enqueue(peer, 0, () -> compare(peer, claim.height(), claim.block()));
            }
        });
    }

    /** Handles a certified block that does not continue the local chain: exchanges evidence with all peers, then fails the node. */
    public void onConflictingBlock(Health.Finding cause, Consumer<Health.Finding> fail) {
        if (!hasFinality) {
            fail.accept(cause);
            return;
        }
        BlockState head = chain.head();
        peers.peers().forEach(peer -> startSearch(peer.id()));
        pool.forks().beforeFailing(() -> fail.accept(Findings.forked(epochOf(head), head.height())));
    }

    public void connected(NodeId peer) {
        evidence().ifPresent(fork -> send(peer, new Report(fork)));
    }

    public void disconnected(NodeId peer) {
        queue.disconnected(peer);
    }

    /** Handles a probe or a report from a peer. */
    public void received(NodeId peer, byte[] payload) {
        enqueue(peer, payload.length, () -> {
            try {
                ForkDetectorMessage message = ForkDetectorMessage.decode(payload);
                if (message instanceof Probe probe) {
                    onProbe(peer, probe);
                } else if (message instanceof Report report) {
                    onEvidence(peer, report.evidence());
                }
            } catch (MalformedException e) {
                peers.penalize(peer, "malformed fork message: " + e.getMessage());
            }
        });
    }

    private void enqueue(NodeId peer, int bytes, Runnable task) {
        queue.add(peer, bytes, () -> {
            try {
                task.run();
            } catch (StorageException e) {
                e.requireCorrupt(); // a peer must not stop this node by requesting a corrupt record
            }
        });
    }

    /** Starts with the latest epoch, in which most forks are found. */
    private void startSearch(NodeId peer) {
        enqueue(peer, 0, () -> {
            long epoch = epochOf(chain.head());
            proveLastBlock(epoch).ifPresent(last -> send(peer, new Probe(0, epoch, epoch, last)));
        });
    }

    private void onProbe(NodeId peer, Probe probe) {
        long epoch = probe.epoch();
        long latest = epochOf(chain.head());
        BlockHeader theirs = probe.last().subject();
        Optional<Proof> own = epoch > latest ? Optional.empty() : proveLastBlock(epoch);
        if (epoch > latest
                || own.filter(last -> !last.subject().configHash().equals(theirs.configHash()))
                        .isPresent()) {
            probeMiddle(peer, probe.low(), Math.min(epoch - 1, latest));
        } else if (own.isEmpty() || own.get().subject().equals(theirs)) {
            probeMiddle(peer, epoch + 1, Math.min(probe.high(), latest));
        } else if (own.get().subject().height() < theirs.height()) {
            send(peer, new Probe(probe.low(), epoch, epoch, own.get()));
        } else {
            prove(theirs.height(), epoch).ifPresent(proof -> compareAtSameHeight(peer, probe, proof));
        }
    }

    /** Two branches can reach the same configuration at different heights. Their fork is then in an earlier epoch. */
    private void compareAtSameHeight(NodeId peer, Probe probe, Proof own) {
        BlockHeader theirs = probe.last().subject();
        if (!own.subject().configHash().equals(theirs.configHash())) {
            probeMiddle(peer, probe.low(), probe.epoch() - 1);
        } else if (!own.subject().equals(theirs)) {
            ForkEvidence fork = new ForkEvidence(probe.epoch(), own, probe.last());
            send(peer, new Report(fork)); // even if it is acknowledged here
            onEvidence(peer, fork);
        }
    }

    /** A node that started from a snapshot may lack the earlier epochs, and then searches the later ones. */
    private void probeMiddle(NodeId peer, long low, long high) {
        if (low <= high) {
            long middle = low + (high - low) / 2;
            proveLastBlock(middle)
                    .ifPresentOrElse(
                            last -> send(peer, new Probe(low, high, middle, last)),
                            () -> probeMiddle(peer, middle + 1, high));
        }
    }

    private void onEvidence(NodeId peer, ForkEvidence fork) {
        // An honest peer on another branch, or ahead of this node, may report an epoch with validators that are unknown
        // here.
        Optional<LedgerConfig> config = pool.config(fork.epoch())
                .filter(own ->
                        ConfigCodec.hash(own).equals(fork.first().subject().configHash()));
        if (config.isEmpty() || !reportStore.isNew(fork) || hasUnbonded(fork.epoch())) {
            return;
        }
        if (!fork.proofs().stream().allMatch(proof -> isValid(proof, config.get()))) {
            peers.penalize(peer, "invalid fork evidence");
            return;
        }
        reportStore.report(fork);
        LOG.error("{}", Findings.forked(fork.epoch(), fork.height()).describe());
        peers.peers().forEach(other -> send(other.id(), new Report(fork)));
    }

    /** After the trusting period, an epoch's keys can sign anything at no cost. */
    private boolean hasUnbonded(long epoch) {
        long now = chain.head().header().timestamp();
        return genesis.trustingPeriod()
                .flatMap(period -> chain.reader()
                        .lastHeightOf(epoch)
                        .flatMap(chain.reader()::header)
                        .filter(last -> now - last.timestamp() > period.toMillis()))
                .isPresent();
    }

    /** A recovery that abandons final blocks is a fork, whether or not this node follows it. */
    private boolean isValid(Proof proof, LedgerConfig config) {
        Hash chainId = chain.head().header().chainId();
        List<Hash> recoveries = proof.steps().stream()
                .filter(step -> RecoveryBlock.isRecovery(step.last()))
                .flatMap(step -> RecoveryBlock.read(step.certificate()).stream())
                .map(certificate -> certificate.statement().id(chainId))
                .toList();
        return LightClient.at(new Checkpoint(chainId, 0, Hash.ZERO, config), finality)
                        .with(signatures)
                        .acceptingRecoveries(recoveries)
                        .verify(proof)
                instanceof VerificationResult.Verified;
    }

    private Optional<Proof> proveLastBlock(long epoch) {
        BlockState head = chain.head();
        return epoch == epochOf(head)
                ? prove(head.height(), epoch)
                : chain.reader().lastHeightOf(epoch).flatMap(height -> prove(height, epoch));
    }

    /** Skips the genesis block, which all branches share and whose proof would span every epoch. */
    private Optional<Proof> prove(long height, long epoch) {
        try (ChainView view = chain.view()) {
            ProofRequest request = ProofRequest.block(height).since(epoch);
            return height > 0
                            && ProofGenerator.generate(view, ContractSet.NONE, request)
                                    instanceof ProofResult.Created created
                    ? Optional.of(created.proof())
                    : Optional.empty();
        }
    }

    private static long epochOf(BlockState block) {
        long next = block.epochInfo().config().epoch();
        return block.header().configHash().equals(block.header().nextConfigHash()) ? next : next - 1;
    }

    private void send(NodeId peer, ForkDetectorMessage message) {
        peers.send(peer, MessageKind.CONSENSUS, message.encode());
    }
}
