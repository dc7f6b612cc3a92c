package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.internal.common.runtime.TransferTimeout;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.chain.RecoveryFinalityVerifier;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.support.ThrottledLogger;

/**
 * Block sync: tracks the peers' heights and downloads missing ranges from several peers concurrently, trusting only
 * certificates. A response is verified on arrival, as far as its validators are known, and imported in order. All state is
 * confined to one thread.
 *
 * <p>A false height claim costs one timed-out request, after which the peer is skipped for a backoff period. It is then
 * retried, since on an idle ledger an honest but slow peer has no new height to announce.
 */
public final class ChainSynchronizer {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ChainSynchronizer.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    /** If the import is blocked on a response for this long, a hedged request goes to another peer. */
    private static final Duration HEDGE_DELAY = Duration.ofSeconds(1);

    /** How long a participating node waits for consensus to deliver a block before requesting it. */
    private static final Duration GRACE = Duration.ofMillis(250);

    /** The grace period is extended up to this many times while a message, which may be that block, is arriving. */
    private static final int MAX_GRACE_EXTENSIONS = 8;
    /** A response that is arriving is hedged only if a recent one was this many times faster. */
    private static final int HEDGE_SPEED_RATIO = 8;

    private static final int MAX_BLOCKS_PER_REQUEST = 256;

    /** Limit on unread message bytes; enough for the largest message and some small ones. */
    private static final long MAX_WAITING_PER_PEER = MessageKind.SYNC_RESPONSE.maxBytes() + (2L << 20);

    private static final long MAX_STATUSES_PER_PEER = 1 << 20;
    private static final long MAX_GOSSIP_BYTES = 2 * MAX_WAITING_PER_PEER;
    private static final long MAX_RESPONSE_BYTES = DownloadScheduler.MAX_REQUESTS * MAX_WAITING_PER_PEER;

    /** Sends the synchronizer's requests. */
    public interface Sender {
        /** Sends a request for blocks. */
        void request(NodeId to, byte[] payload);

        /** Reports a misbehaving peer. */
        void penalize(NodeId peer, String reason);

        /** Returns the bytes of bulk data received from a peer, including those of incomplete messages. */
        default long bulkBytesReceived(NodeId peer) {
            return 0;
        }

        /** Returns whether a missing block may be in flight, by consensus or gossip. */
        default boolean isBlockArriving() {
            return false;
        }
    }

    /** Receives the last final block that a peer claims to have. */
    public interface HeadListener {
        void claimed(NodeId peer, long height, Hash block);
    }

    /**
     * The synchronizer's dependencies.
     *
     * @param config the active configuration for the block after the head
     * @param finality creates the certificate verifier for an epoch's parameters
     * @param stage the staging area for snapshot chunks
     * @param known the greatest height known to be certified, whether or not it is stored locally
     * @param newest notified of blocks that have just become final
     * @param consent the recoveries that a snapshot's proof may contain
     */
    public record Dependencies(
            NodeRuntime runtime,
            FinalChain chain,
            Supplier<LedgerConfig> config,
            Function<Parameters, FinalityVerifier> finality,
            SignatureVerifier signatures,
            BlockImporter importer,
            Sender sender,
            SnapshotStagingArea stage,
            LongAccumulator known,
            Consumer<BlockHeader> newest,
            SyncLimits limits,
            RecoveryConsent consent) {}

    private final Dependencies dependencies;
    private final SnapshotSynchronizer snapshots;
    private final Optional<CheckpointAncestry> ancestry; // if the node executes the blocks below a checkpoint
    private final Executor thread;
    private final ImportPipeline pipeline; // on the thread
    private final ValidatorLiveness liveness = new ValidatorLiveness();
    private final PeerHeights claims = new PeerHeights(); // on the thread
    private final DownloadScheduler scheduler = new DownloadScheduler(); // on the thread
    private final Set<NodeId> requestedPeers =
            ConcurrentHashMap.newKeySet(); // responses from other peers are dropped unread

    private final PeerTaskQueue statuses;
    private final PeerTaskQueue gossipQueue; // other unsolicited messages
    private final PeerTaskQueue responses; // separate, so that other messages cannot crowd these out
    private int blocksPerRequest = MAX_BLOCKS_PER_REQUEST; // on the thread; reduced on slow links
    private boolean inGracePeriod; // on the thread
    private long lastId; // on the thread
    private final Map<NodeId, Long> requestedAt = new HashMap<>(); // on the thread
    private long bestBytesPerSecond; // on the thread; a decaying maximum over the responses
    private volatile long credible;

    public ChainSynchronizer(Dependencies dependencies) {
        this.dependencies = dependencies;

        this.thread = dependencies.runtime().serial("sync");
        // a status may be sent only once
        this.statuses = new PeerTaskQueue(thread, MAX_STATUSES_PER_PEER, Long.MAX_VALUE);
        this.gossipQueue = new PeerTaskQueue(thread, MAX_WAITING_PER_PEER, MAX_GOSSIP_BYTES);
        this.responses = new PeerTaskQueue(thread, MAX_WAITING_PER_PEER, MAX_RESPONSE_BYTES);
        this.pipeline = new ImportPipeline(dependencies, thread, this::isFinal, scheduler, this::backOff, this::fetch);
        this.ancestry = dependencies
                .limits()
                .checkpoint()
                .filter(checkpoint -> dependencies.limits().executesAll()
                        && checkpoint.height() > dependencies.chain().head().height())
                .map(checkpoint -> new CheckpointAncestry(dependencies, checkpoint, claims, this::later, this::fetch));
        this.snapshots =
                new SnapshotSynchronizer(dependencies, thread, claims, ancestry, pipeline::isIdle, this::fetch);
    }

    public void connected(NodeId peer) {
        thread.execute(() -> {
            claims.connected(peer);
            liveness.connected(peer);
            if (isBelowCheckpoint()) {
                fetch();
            }
        });
    }

    public void disconnected(NodeId peer) {
        List.of(statuses, gossipQueue, responses).forEach(queue -> queue.disconnected(peer));
        thread.execute(() -> {
            claims.disconnected(peer);
            liveness.disconnected(peer);
            dependencies.runtime().markActive();
            snapshots.disconnected(peer);
            scheduler.of(peer).ifPresent(request -> failRequest(request, "it disconnected"));
        });
    }

    /** Handles a peer's status. {@code heads} receives its claimed head, on the sync thread. */
    public void status(NodeId peer, byte[] payload, HeadListener heads) {
        statuses.add(peer, payload.length, () -> {
            try {
                SyncCodec.StatusMessage status = SyncCodec.readStatus(payload);
                boolean isNews = claims.reportHeight(peer, status.height());
                credible =
                        claims.credible(dependencies.config().get().validators()); // before the node can appear healthy
                if (liveness.reported(peer, status)) {
                    dependencies.runtime().markActive();
                }
                if (isNews && status.height() > dependencies.chain().head().height()) {
                    afterGrace(); // other peers' claims were handled on arrival
                }
                heads.claimed(peer, status.height(), status.head());
            } catch (MalformedException e) {
                dependencies.sender().penalize(peer, e.getMessage());
            }
        });
    }

    /** Called when the engine learns of a higher final block. */
    public void catchUp(NodeId peer, long height) {
        thread.execute(() -> {
            claims.raiseHeight(peer, height);
            if (dependencies.sender().isBlockArriving()) {
                afterGrace();
            } else {
                fetch();
            }
        });
    }

    /**
     * Stops importing blocks and, after a delay, downloads a snapshot at or above a final block that this node cannot reproduce.
     *
     * @param retryAfter when to resume importing if no peer offers a snapshot; empty for never
     */
    public void skipBlock(long height, Duration delay, Optional<Duration> retryAfter) {
        snapshots.skipBlock(height, delay, retryAfter);
    }

    /** Whether this is a new node that is far behind, and may therefore skip a block that it cannot reproduce. */
    public boolean isJoining() {
        return snapshots.isJoining();
    }

    /** Whether the node has yet to pass the block given to {@link #skipBlock}. */
    public boolean isRejoining() {
        return snapshots.isRejoining();
    }

    /** Limits queued messages and blocks to their shares of a heap, but allows each peer at least {@code minGossipBytes}. */
    public void limitToHeap(long heapBytes, long minGossipBytes) {
        long ofGossip = Math.max(2 * minGossipBytes, HeapBudget.GOSSIPED_BLOCKS.bytes(heapBytes));
        gossipQueue.limitToHeap(ofGossip / 2, ofGossip);
        statuses.limitToHeap(MAX_STATUSES_PER_PEER, HeapBudget.STATUSES.bytes(heapBytes));
        long ofResponses = HeapBudget.SYNC_RESPONSES.bytes(heapBytes);
        responses.limitToHeap(ofResponses, ofResponses);
        scheduler.limitBudget(HeapBudget.DOWNLOADS.bytes(heapBytes));
    }

    /** Limits the queued bytes of unsolicited blocks per peer. */
    public void limitBytesPerPeer(long bytes) {
        gossipQueue.limitBytesPerPeer(bytes);
    }

    public ValidatorLiveness liveness() {
        return liveness;
    }

    /**
     * Returns the sync target: a height that is proven, or claimed by more than the Byzantine threshold. At most the head when
     * in sync.
     */
    public long target() {
        return Math.max(credible, dependencies.known().get());
    }

    /** Whether the node has yet to reach its operator's checkpoint. */
    public boolean isBelowCheckpoint() {
        return snapshots.isBelowCheckpoint();
    }

    /** Returns whether peers are far ahead and have all pruned the next block that this node needs. */
    public boolean blocksRemoved() {
        return snapshots.blocksRemoved();
    }

    /** Schedules a task on the sync thread. */
    private void later(Duration delay, Runnable task) {
        dependencies.runtime().schedule(delay, () -> thread.execute(task));
    }

    private void afterGrace() {
        long own = dependencies.chain().head().height();
        if (inGracePeriod || claims.greatest(own) <= own) {
            return;
        }
        inGracePeriod = true;
        extendGrace(claims.greatest(own), 0);
    }

    private void extendGrace(long awaitedHeight, int extensions) {
        later(GRACE, () -> {
            boolean hasArrived = dependencies.chain().head().height() >= awaitedHeight;
            boolean isBlockArriving = dependencies.sender().isBlockArriving();
            inGracePeriod = isBlockArriving && !hasArrived && extensions < MAX_GRACE_EXTENSIONS;
            if (inGracePeriod) {
                extendGrace(awaitedHeight, extensions + 1);
            } else if (isBlockArriving && hasArrived) {
                afterGrace(); // later blocks get their own
            } else {
                fetch();
            }
        });
    }

    private void fetch() {
        credible = claims.credible(dependencies.config().get().validators());
        ancestry.ifPresent(CheckpointAncestry::start);
        snapshots.update();
        if (snapshots.pausesImport()) {
            return;
        }
        long claimed = claims.greatest(dependencies.chain().head().height());
        // The blocks above a checkpoint must be certified by its validators.
        long target =
                isBelowCheckpoint() ? Math.min(claimed, dependencies.limits().checkpointHeight()) : claimed;
        pipeline.next();
        scheduler
                .blocking(pipeline.reach(), target, blocksPerRequest)
                .ifPresent(first -> claims.mostReliable(first.from(), scheduler.busy())
                        .ifPresent(peer -> sendRequest(peer, first)));
        Optional<DownloadScheduler.Gap> gap = scheduler.gap(pipeline.reach(), target, blocksPerRequest);
        while (gap.isPresent()) {
            Optional<NodeId> peer = claims.next(gap.get().from(), scheduler.busy());
            if (peer.isEmpty()) {
                return;
            }
            sendRequest(peer.get(), gap.get());
            gap = scheduler.gap(pipeline.reach(), target, blocksPerRequest);
        }
    }

    /** The progress of a snapshot download; empty when there is none. */
    public Optional<SnapshotProgress> snapshot() {
        return snapshots.progress();
    }

    /** Returns why snapshot sync does not advance, if the node depends on it. */
    public Optional<String> snapshotProblem() {
        return snapshots.problem();
    }

    private void sendRequest(NodeId peer, DownloadScheduler.Gap gap) {
        DownloadScheduler.PendingRequest request =
                new DownloadScheduler.PendingRequest(++lastId, peer, gap.from(), gap.to());
        scheduler.onRequested(request);
        requestedPeers.add(peer);
        snapshots.expectResponse(peer);
        requestedAt.put(peer, dependencies.runtime().nanoTime());
        TransferTimeout timeout = new TransferTimeout(
                this::later,
                () -> dependencies.sender().bulkBytesReceived(peer),
                () -> scheduler.find(request.id()).isPresent());
        timeout.start(HEDGE_DELAY, () -> bestBytesPerSecond * HEDGE_DELAY.toSeconds() / HEDGE_SPEED_RATIO, () -> {
            if (scheduler.markOverdue(request)) {
                claims.recordFault(peer);
                fetch();
            }
        });
        timeout.start(REQUEST_TIMEOUT, () -> {
            blocksPerRequest = Math.max(1, blocksPerRequest / 4);
            failRequest(request, "request timed out");
        });
        dependencies.sender().request(peer, SyncCodec.request(request.id(), gap.from(), (int)
                (gap.to() - gap.from() + 1)));
    }

    private void completeRequest(DownloadScheduler.PendingRequest request) {
        scheduler.onCompleted(request);
        requestedPeers.remove(request.peer());
        requestedAt.remove(request.peer());
    }

    /** Handles a peer's failure to deliver blocks it claims to have. */
    private void failRequest(DownloadScheduler.PendingRequest request, String reason) {
        completeRequest(request);
        backOff(request.peer(), reason);
        fetch();
    }

    private void backOff(NodeId peer, String reason) {
        LOG.debug("no usable blocks from {}: {}", peer, reason);
        claims.failed(peer)
                .ifPresent(pause -> later(pause, () -> {
                    claims.endBackoff(peer);
                    fetch();
                }));
    }

    public void response(NodeId peer, byte[] payload) {
        boolean isAwaited = requestedPeers.contains(peer)
                || ancestry.filter(hashes -> hashes.awaits(peer)).isPresent();
        if (!snapshots.takeExpected(peer) && !isAwaited) {
            return; // late or unsolicited
        }
        responses.add(peer, payload.length, () -> {
            Optional<DownloadScheduler.PendingRequest> request = scheduler.of(peer);
            try {
                SyncCodec.Response response = SyncCodec.readResponse(payload);
                if (response.id() == CheckpointAncestry.REQUEST_ID && ancestry.isPresent()) {
                    ancestry.get().onResponse(response);
                } else if (response instanceof SyncCodec.BlocksMessage message) {
                    if (request.isPresent() && message.id() == request.get().id()) {
                        accept(request.get(), message.blocks());
                    }
                } else {
                    snapshots.onResponse(peer, response);
                }
            } catch (MalformedException e) {
                dependencies.sender().penalize(peer, e.getMessage());
                request.ifPresent(open -> failRequest(open, e.getMessage()));
            }
        });
    }

    private void accept(DownloadScheduler.PendingRequest request, List<StoredBlock> stored) throws MalformedException {
        if (stored.isEmpty()) {
            onUnavailable(request);
            return;
        }
        if (stored.stream().allMatch(block -> block.certificate().size() == 0)) {
            continueRequest(request, stored);
            return;
        }
        List<StoredBlock> run = new ArrayList<>(scheduler.takeRun(request));
        run.addAll(stored);
        Range range = Range.read(request.peer(), run).orElseThrow();
        if (range.first() != request.from()) {
            throw new MalformedException("blocks that were not requested");
        }
        if (ancestry.filter(hashes -> !hashes.admits(range)).isPresent()) {
            failRequest(request, "its blocks do not lead to the checkpoint");
            return;
        }
        firstPart(range);
        long nanos = Math.max(1, dependencies.runtime().nanoTime() - requestedAt.get(request.peer()));
        bestBytesPerSecond = Math.max(bestBytesPerSecond / 2, range.bytes() * 1_000_000_000L / nanos);
        if (nanos > HEDGE_DELAY.toNanos()) {
            claims.recordFault(request.peer()); // the next blocking range goes to another peer, which may be faster
        }
        completeRequest(request);
        claims.delivered(request, range, target());
        blocksPerRequest = Math.min(MAX_BLOCKS_PER_REQUEST, blocksPerRequest * 2);
        scheduler.buffer(range);
        fetch();
    }

    /** Asks no more for these blocks from this peer. If that holds for all peers, the node seeks a snapshot. */
    private void onUnavailable(DownloadScheduler.PendingRequest request) {
        completeRequest(request);
        claims.recordMissing(request.peer(), request.from());
        fetch();
    }

    /** Keeps blocks without a certificate, and requests their successors from the same peer, within the request's timeouts. */
    private void continueRequest(DownloadScheduler.PendingRequest request, List<StoredBlock> stored) {
        NodeId peer = request.peer();
        if (request.from() > pipeline.reach() + 1) {
            failRequest(request, "none of its blocks has a certificate"); // the head-of-line request will include them
            return;
        }
        long next = request.from() + scheduler.extendRun(request, stored);
        if (scheduler.isRunTooLarge(request)) {
            LOG.warn(
                    "the blocks {} to {} from {} have no certificate, and are too large for this heap. If all peers send the same,"
                            + " this node needs a snapshot or more memory",
                    request.from(),
                    next - 1,
                    peer);
            onUnavailable(request);
            return;
        }
        snapshots.expectResponse(peer);
        dependencies.sender().request(peer, SyncCodec.request(request.id(), next, blocksPerRequest));
        for (var evicted = scheduler.runToEvict(); evicted.isPresent(); evicted = scheduler.runToEvict()) {
            failRequest(evicted.get(), "too many blocks without a certificate");
        }
    }

    public void gossip(NodeId peer, byte[] payload) {
        gossipQueue.add(peer, payload.length, () -> {
            try {
                List<StoredBlock> stored = SyncCodec.readBlocks(payload).blocks();
                if (isOld(stored) || snapshots.pausesImport() || isBelowCheckpoint()) {
                    return; // not worth checking a certificate
                }
                Range range = Range.read(peer, stored)
                        .orElseThrow(() -> new MalformedException("blocks without a certificate"));
                Optional<Range.Part> part = firstPart(range);
                part.map(judged -> judged.last().header())
                        .filter(last -> last.height() >= target() && !RecoveryBlock.isRecovery(last))
                        .ifPresent(dependencies.newest());
                claims.raiseHeight(peer, range.last());
                // needs no request slot: Byzantine peers may occupy them all
                if (part.isPresent() && pipeline.isContinuedBy(range)) {
                    scheduler.buffer(range);
                    pipeline.next();
                } else {
                    afterGrace();
                }
            } catch (MalformedException e) {
                dependencies.sender().penalize(peer, e.getMessage());
            }
        });
    }

    /** Verifies and returns the leading blocks that the active validators can attest; empty if there are none. */
    private Optional<Range.Part> firstPart(Range range) throws MalformedException {
        LedgerConfig activeConfig = dependencies.config().get(); // read once, as the epoch may change concurrently
        Optional<Range.Part> part = range.part(
                range.first() - 1,
                ConfigCodec.hash(activeConfig),
                dependencies.limits().batchBytes());
        if (part.isPresent() && !isFinal(part.get(), activeConfig)) {
            throw new MalformedException("an invalid certificate");
        }
        return part;
    }

    private boolean isOld(List<StoredBlock> stored) throws MalformedException {
        return !stored.isEmpty()
                && HeaderCodec.decode(stored.get(stored.size() - 1).header()).height()
                        <= dependencies.chain().head().height();
    }

    private boolean isFinal(Range.Part part, LedgerConfig activeConfig) {
        ProposedBlock last = part.last();
        boolean good = new RecoveryFinalityVerifier(
                        dependencies.finality().apply(activeConfig.parameters()), activeConfig.governance())
                .isFinal(
                        dependencies.chain().head().header().chainId(),
                        activeConfig.validators(),
                        last.header(),
                        last.hash(),
                        part.certificate(),
                        dependencies.signatures());
        if (good && !RecoveryBlock.isRecovery(last.header())) {
            dependencies.known().accumulate(last.header().height());
        }
        return good;
    }
}
