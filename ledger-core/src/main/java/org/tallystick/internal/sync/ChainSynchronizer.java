package org.tallystick.internal.sync;

import java.time.Duration;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.RecoveryBlock;
import org.tallystick.internal.chain.RecoveryConsent;
import org.tallystick.internal.chain.RecoveryFinalityVerifier;
import org.tallystick.internal.chain.Snapshot;
import org.tallystick.internal.chain.SnapshotStage;
import org.tallystick.internal.chain.StoredBlock;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;

/**
 * Synchronizes a node with the final chain of its peers: tracks their heights, downloads missing ranges from several at
 * once, and trusts certificates only. An answer is judged when it comes, as far as the validators of its blocks are known,
 * and imported when its turn comes. All state is on one thread; a false claim about a height costs this node one request
 * that times out, after which that peer is passed over for a while. It is asked again, since on an idle ledger an honest
 * one that was only slow has nothing new to say.
 */
public final class ChainSynchronizer {
    private static final Logger LOG = LoggerFactory.getLogger(ChainSynchronizer.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    /** After this time another peer is asked too, if the import waits for the answer. */
    private static final Duration OVERDUE = Duration.ofSeconds(1);

    /** How long a node that takes part waits for consensus to bring a block before it asks for it. */
    private static final Duration GRACE = Duration.ofMillis(250);

    private static final int MAX_BLOCKS_PER_REQUEST = 256;

    /** Bytes of messages that are not read yet; room for the largest and some small ones. */
    private static final long MAX_WAITING_PER_PEER = MessageKind.SYNC_RESPONSE.maxBytes() + (2L << 20);

    private static final long MAX_STATUSES_PER_PEER = 1 << 20;
    private static final long MAX_NEWS = 2 * MAX_WAITING_PER_PEER;
    private static final long MAX_ANSWERS = DownloadScheduler.MAX_REQUESTS * MAX_WAITING_PER_PEER;

    /** The delay before another search for a snapshot when no peer offered one. */
    private static final Duration JOINING_PAUSE = Duration.ofMinutes(2);

    /** Sends requests of the synchronizer. */
    public interface Sender {
        /** Sends a request for blocks. */
        void request(NodeId to, byte[] payload);

        /** Reports a peer that broke the rules. */
        void penalize(NodeId peer, String reason);
    }

    /** Hears of the last final block that a peer claims to have. */
    public interface HeadListener {
        void claimed(NodeId peer, long height, Hash block);
    }

    /**
     * The parts of the node that a synchronizer uses.
     *
     * @param config what is in force for the block above the last final one
     * @param finality how certificates are read under the parameters of an epoch
     * @param stage where parts of a snapshot wait
     * @param known the greatest height that validators are known to have certified, stored here or not
     * @param newest is told of blocks that have just become final
     * @param consent the recoveries that a snapshot may lead over
     */
    public record Tools(
            NodeRuntime runtime,
            FinalChain chain,
            Supplier<LedgerConfig> config,
            Function<Parameters, FinalityVerifier> finality,
            SignatureVerifier signatures,
            BlockImporter importer,
            Sender sender,
            SnapshotStage stage,
            LongAccumulator known,
            Consumer<BlockHeader> newest,
            SyncLimits limits,
            RecoveryConsent consent) {}

    private final Tools tools;
    private final SnapshotTrust trust;
    private final Executor thread;
    private final ImportPipeline line; // on the thread
    private final Presence presence = new Presence();
    private final PeerHeights claims = new PeerHeights(); // on the thread
    private final DownloadScheduler plan = new DownloadScheduler(); // on the thread
    private final Set<NodeId> asked = ConcurrentHashMap.newKeySet(); // others' answers are dropped unread
    private final Map<NodeId, Integer> owed = new ConcurrentHashMap<>(); // the same for snapshots: how many answers
    private final PeerTaskQueue statuses;
    private final PeerTaskQueue news; // what else peers send of their own accord
    private final PeerTaskQueue answers; // separate, so that other messages cannot crowd these out
    private int blocksARequest = MAX_BLOCKS_PER_REQUEST; // on the thread; fewer when the way is slow
    private boolean graceRuns; // on the thread
    private long lastId; // on the thread
    private volatile long credible;
    private boolean mayJoin = true; // on the thread; whether a new node may begin with a snapshot
    private boolean mayJoinAgain = true; // on the thread; whether one may be tried where blocks are gone
    private volatile boolean blocksRemoved;
    private volatile SnapshotDownloader joiner;

    public ChainSynchronizer(Tools tools) {
        this.tools = tools;
        this.trust = new SnapshotTrust(tools);
        this.thread = tools.runtime().serial("sync");
        this.statuses = new PeerTaskQueue(thread, MAX_STATUSES_PER_PEER, Long.MAX_VALUE); // one may come once only
        this.news = new PeerTaskQueue(thread, MAX_WAITING_PER_PEER, MAX_NEWS);
        this.answers = new PeerTaskQueue(thread, MAX_WAITING_PER_PEER, MAX_ANSWERS);
        this.line = new ImportPipeline(tools, thread, this::isFinal, plan, this::passOver, this::fetch);
    }

    public void connected(NodeId peer) {
        thread.execute(() -> {
            claims.connected(peer);
            presence.connected(peer);
            trust.checkpointAhead().ifPresent(checkpoint -> fetch());
        });
    }

    public void disconnected(NodeId peer) {
        List.of(statuses, news, answers).forEach(queue -> queue.disconnected(peer));
        thread.execute(() -> {
            claims.disconnected(peer);
            presence.disconnected(peer);
            tools.runtime().markActive();
            if (joiner != null) {
                joiner.disconnected(peer);
            }
            plan.of(peer).ifPresent(request -> giveUp(request, "it disconnected"));
        });
    }

    /** A peer reports its height; {@code heads} hears on the thread which block it names there. */
    public void status(NodeId peer, byte[] payload, HeadListener heads) {
        statuses.add(peer, payload.length, () -> {
            try {
                SyncCodec.StatusMessage status = SyncCodec.readStatus(payload);
                boolean isNews = claims.stands(peer, status.height());
                credible = claims.credible(tools.config().get().validators()); // before anything looks well
                if (presence.reported(peer, status)) {
                    tools.runtime().markActive();
                }
                if (isNews && status.height() > tools.chain().head().height()) {
                    afterGrace(); // what others claim has been looked at when they claimed it
                }
                heads.claimed(peer, status.height(), status.head());
            } catch (MalformedException e) {
                tools.sender().penalize(peer, e.getMessage());
            }
        });
    }

    /** The engine has learned of a higher final block. */
    public void catchUp(NodeId peer, long height) {
        thread.execute(() -> {
            claims.reaches(peer, height);
            fetch();
        });
    }

    /** Limits the bytes of the blocks that a peer has sent unasked, and that wait to be read. */
    public void limitBytesOfAPeer(long bytes) {
        news.limitBytesOfAPeer(bytes);
    }

    public Presence presence() {
        return presence;
    }

    /** The height that this node catches up to, proven or claimed by more than may lie; when in step not above its head. */
    public long target() {
        return Math.max(credible, tools.known().get());
    }

    /** Whether the node has yet to reach its operator's checkpoint. */
    public boolean isBelowCheckpoint() {
        return trust.checkpointAhead().isPresent();
    }

    /** Whether peers are far ahead, and none of them keeps the block that this node needs next. */
    public boolean blocksRemoved() {
        return blocksRemoved;
    }

    /** Runs a task on the thread after a delay. */
    private void later(Duration delay, Runnable task) {
        tools.runtime().schedule(delay, () -> thread.execute(task));
    }

    private void afterGrace() {
        long own = tools.chain().head().height();
        if (graceRuns || claims.greatest(own) <= own) {
            return;
        }
        graceRuns = true;
        later(GRACE, () -> {
            graceRuns = false;
            fetch();
        });
    }

    private void fetch() {
        long own = tools.chain().head().height();
        long without = claims.standsWithout(own + 1, tools.config().get().validators());
        credible = claims.credible(tools.config().get().validators());
        blocksRemoved = without > 0;
        long target = Math.max(without, claims.greatest(own));
        if (joiner != null) {
            return;
        }
        boolean begins = mayJoin
                && (own == 0 || tools.limits().skipsHistory())
                && target > Math.max(own, tools.limits().snapshotGap());
        boolean beginsAnew =
                blocksRemoved && mayJoinAgain && line.isIdle() && tools.limits().snapshotGap() < Long.MAX_VALUE;
        if ((begins || beginsAnew || trust.checkpointAhead().isPresent())
                && tools.finality().apply(tools.config().get().parameters()).supportsLightClients()) {
            join();
            return;
        }
        line.next();
        plan.blocking(line.reach(), target, blocksARequest)
                .ifPresent(first -> claims.senior(first.from(), plan.busy()).ifPresent(peer -> ask(peer, first)));
        Optional<DownloadScheduler.Gap> gap = plan.gap(line.reach(), target, blocksARequest);
        while (gap.isPresent()) {
            Optional<NodeId> peer = claims.next(gap.get().from(), plan.busy());
            if (peer.isEmpty()) {
                return;
            }
            ask(peer.get(), gap.get());
            gap = plan.gap(line.reach(), target, blocksARequest);
        }
    }

    /** Starts or restarts from a snapshot; the blocks after it come as usual. */
    private void join() {
        mayJoin = false;
        mayJoinAgain = false;
        joiner = new SnapshotDownloader(trust.fromHead(), trust::accepts, tools.stage(), new JoinerPort());
        joiner.run();
    }

    private void endJoining() {
        joiner = null;
        owed.clear();
        later(JOINING_PAUSE, () -> {
            mayJoinAgain = true;
            fetch();
        });
        fetch();
    }

    /** The progress of a snapshot download; empty when there is none. */
    public Optional<SnapshotProgress> snapshot() {
        SnapshotDownloader now = joiner;
        return now == null ? Optional.empty() : Optional.of(now.progress());
    }

    private final class JoinerPort implements SnapshotDownloader.Port {
        @Override
        public void send(NodeId to, byte[] request) {
            owed.merge(to, 1, Integer::sum);
            tools.sender().request(to, request);
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            tools.sender().penalize(peer, reason);
        }

        @Override
        public Set<NodeId> ahead() {
            long own = tools.chain().head().height();
            long farEnough =
                    blocksRemoved ? own + 1 : Math.max(own + 1, tools.limits().snapshotGap());
            return claims.atLeast(
                    trust.checkpointAhead().map(Checkpoint::height).orElse(farEnough));
        }

        @Override
        public void later(Duration delay, Runnable task) {
            ChainSynchronizer.this.later(delay, task);
        }

        @Override
        public void complete(Snapshot snapshot, List<TriePrefix> places) {
            tools.importer().install(snapshot, places, result -> thread.execute(ChainSynchronizer.this::endJoining));
        }

        @Override
        public void hopeless() {
            LOG.info(
                    trust.checkpointAhead().isPresent()
                            ? "no peer offers a snapshot that follows from the checkpoint; asking again"
                            : "no peer offers a snapshot; fetching all blocks");
            endJoining();
        }
    }

    private void ask(NodeId peer, DownloadScheduler.Gap gap) {
        DownloadScheduler.Open request = new DownloadScheduler.Open(++lastId, peer, gap.from(), gap.to());
        plan.asked(request);
        asked.add(peer);
        later(OVERDUE, () -> {
            if (plan.markOverdue(request)) {
                claims.disappointed(peer);
                fetch();
            }
        });
        later(REQUEST_TIMEOUT, () -> {
            if (plan.find(request.id()).isPresent()) {
                blocksARequest = Math.max(1, blocksARequest / 4);
                giveUp(request, "no answer in time");
            }
        });
        tools.sender().request(peer, SyncCodec.request(request.id(), gap.from(), (int) (gap.to() - gap.from() + 1)));
    }

    private void end(DownloadScheduler.Open request) {
        plan.ended(request);
        asked.remove(request.peer());
    }

    /** The peer failed to deliver blocks that it claims to have. */
    private void giveUp(DownloadScheduler.Open request, String reason) {
        end(request);
        passOver(request.peer(), reason);
        fetch();
    }

    private void passOver(NodeId peer, String reason) {
        LOG.debug("no usable blocks from {}: {}", peer, reason);
        claims.failed(peer)
                .ifPresent(pause -> later(pause, () -> {
                    claims.again(peer);
                    fetch();
                }));
    }

    public void response(NodeId peer, byte[] payload) {
        boolean isOwed = owed.containsKey(peer);
        owed.computeIfPresent(peer, (by, answersLeft) -> answersLeft > 1 ? answersLeft - 1 : null);
        if (!isOwed && !asked.contains(peer)) {
            return; // late, or never asked for
        }
        answers.add(peer, payload.length, () -> {
            Optional<DownloadScheduler.Open> request = plan.of(peer);
            try {
                SyncCodec.Response answer = SyncCodec.readAnswer(payload);
                if (answer instanceof SyncCodec.BlocksMessage message) {
                    if (request.isPresent() && message.id() == request.get().id()) {
                        accept(request.get(), message.blocks());
                    }
                } else if (joiner != null && answer instanceof SyncCodec.OfferMessage offer) {
                    joiner.offered(peer, offer);
                } else if (joiner != null && answer instanceof SyncCodec.PartMessage part) {
                    joiner.answered(peer, part);
                }
            } catch (MalformedException e) {
                tools.sender().penalize(peer, e.getMessage());
                request.ifPresent(open -> giveUp(open, e.getMessage()));
            }
        });
    }

    private void accept(DownloadScheduler.Open request, List<StoredBlock> stored) throws MalformedException {
        if (stored.isEmpty()) {
            end(request);
            claims.hasNothing(request.peer(), request.from());
            fetch();
            return;
        }
        Optional<Range> read = Range.read(request.peer(), stored);
        if (read.isEmpty()) {
            giveUp(request, "none of its blocks has a certificate of its own"); // no fault of the peer's
            return;
        }
        Range range = read.get();
        if (range.first() != request.from()) {
            throw new MalformedException("other blocks than were asked for");
        }
        firstPart(range);
        end(request);
        claims.delivered(request, range, target());
        blocksARequest = Math.min(MAX_BLOCKS_PER_REQUEST, blocksARequest * 2);
        plan.hold(range);
        fetch();
    }

    public void gossip(NodeId peer, byte[] payload) {
        news.add(peer, payload.length, () -> {
            try {
                List<StoredBlock> stored = SyncCodec.readBlocks(payload).blocks();
                if (isOld(stored) || trust.checkpointAhead().isPresent()) {
                    return; // not worth checking a certificate
                }
                Range range = Range.read(peer, stored)
                        .orElseThrow(() -> new MalformedException("blocks without a certificate"));
                Optional<Range.Part> part = firstPart(range);
                part.map(judged -> judged.last().header())
                        .filter(last -> last.height() >= target() && !RecoveryBlock.is(last))
                        .ifPresent(tools.newest());
                claims.reaches(peer, range.last());
                if (part.isPresent() && line.isContinuedBy(range)) { // waits for no request: liars may hold them all
                    plan.hold(range);
                    line.next();
                } else {
                    afterGrace();
                }
            } catch (MalformedException e) {
                tools.sender().penalize(peer, e.getMessage());
            }
        });
    }

    /** What the validators in force can judge of some blocks, once that has been found good; empty when that is nothing. */
    private Optional<Range.Part> firstPart(Range range) throws MalformedException {
        LedgerConfig inForce = tools.config().get(); // once, as an epoch may end meanwhile
        Optional<Range.Part> part = range.part(
                range.first() - 1, ConfigCodec.hash(inForce), tools.limits().bytesAPart());
        if (part.isPresent() && !isFinal(part.get(), inForce)) {
            throw new MalformedException("an invalid certificate");
        }
        return part;
    }

    private boolean isOld(List<StoredBlock> stored) throws MalformedException {
        return !stored.isEmpty()
                && HeaderCodec.decode(stored.get(stored.size() - 1).header()).height()
                        <= tools.chain().head().height();
    }

    private boolean isFinal(Range.Part part, LedgerConfig inForce) {
        ProposedBlock last = part.last();
        boolean good = new RecoveryFinalityVerifier(tools.finality().apply(inForce.parameters()), inForce.governance())
                .isFinal(
                        tools.chain().head().header().chainId(),
                        inForce.validators(),
                        last.header(),
                        last.hash(),
                        part.certificate(),
                        tools.signatures());
        if (good && !RecoveryBlock.is(last.header())) {
            tools.known().accumulate(last.header().height());
        }
        return good;
    }
}
