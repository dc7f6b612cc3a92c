package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.runtime.TransferTimeout;
import org.tallystick.internal.execution.trie.PartialSubtree;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.node.sync.SyncCodec.PartMessage;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Snapshot sync: downloads the state at a recent final block, for a node that is new or was offline too long. The block is
 * verified with a light client. The state is fetched in chunks from all peers that serve that block, and each chunk is verified
 * against its hash in the parent chunk, or ultimately in the header. Invalid chunks are always detected, so a Byzantine peer
 * wastes one response, and an unresponsive one {@link #REQUEST_TIMEOUT}. Downloaded chunks survive restarts. Confined to one
 * thread.
 *
 * <p>An offer proves a block, but not that its peer will send the state. A snapshot that stalls is therefore abandoned, and its
 * peers go to the back of the queue. The attempt ends once all peers have had their chance.
 *
 * <p>A snapshot many epochs ahead is reached through a series of epoch proofs. All peers continue from the furthest verified
 * epoch. Former validators may have forged that one, so a peer that contradicts it starts over with a cursor of its own.
 */
final class SnapshotDownloader {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SnapshotDownloader.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(32));
    private static final int ROUNDS_WITHOUT_OFFER = 20;
    private static final int ROUNDS_PER_OFFER = 10;
    private static final int MAX_ROUNDS_WITH_TRANSFER = 80;
    private static final int ROUNDS_BEFORE_HEDGE = 4;
    /** Maximum number of peers queried concurrently. Bounds the memory for responses, even maximum-size ones from attackers. */
    private static final int MAX_CONCURRENT_PEERS = 4;

    /** A subtree to download: its prefix, its known hash, and its estimated fraction of the state. */
    private record ChunkRequest(TriePrefix prefix, Hash hash, double share) {}

    private static final class Server {
        private Hash block; // whose state it serves; null until it has made an offer
        private ChunkRequest inFlight;
        private int requestRound; // of the chunk in flight
        private long id;
        private int failures;
        private int queuedAt; // the number of abandoned snapshots when it connected, or when its own was abandoned
        private boolean paused;
        private boolean banned;
        private EpochCursor cursor; // used once it is on its own branch
        private EpochCursor requestedFrom; // where the proof of its next response starts
        private boolean isOnOwnBranch; // it has contradicted the furthest cursor
        private boolean sendsEpochs; // its last response was an epoch proof
        private int retryRound; // until this round, its response is awaited
        private boolean isOfferPending; // until a round passes without data from it
        private final SnapshotPeerStats sent = new SnapshotPeerStats();
        private int queueRound; // the round in which it was queued; the earliest are queried
        private boolean wasInFlight; // at the start of the last round
    }

    /** Decides whether the operator's trust settings allow a verified offer or epoch proof. */
    interface TrustPolicy {
        /** Returns the reason for a rejection; empty to accept. */
        Optional<String> rejection(Verified proof, boolean isEpochProof);

        /** Returns the height to which an offer must have a link; 0 for none. */
        default long checkpointHeight() {
            return 0;
        }
    }

    /** The environment of the downloader. */
    interface Port {
        void send(NodeId to, byte[] request);

        void penalize(NodeId peer, String reason);

        /** Returns the bytes of bulk data received from a peer, including those of incomplete messages. */
        default long bulkBytesReceived(NodeId peer) {
            return 0;
        }

        /** Returns the lowest height at which a snapshot is of use. It may rise during the download. */
        default long minHeight() {
            return 0;
        }

        /** Returns the peers that report being far enough ahead. */
        Set<NodeId> ahead();

        /** Schedules a task on the sync thread. */
        void later(Duration delay, Runnable task);

        /** Called when all chunks are downloaded. */
        void complete(Snapshot snapshot, List<TriePrefix> prefixes);

        /** Called when no peer offers a useful snapshot, or none sends its state. */
        void onNoOffer();
    }

    private final LightClient trust;
    private final TrustPolicy policy;
    private final SnapshotStagingArea stage;
    private final Port port;
    private final Map<NodeId, Server> servers = new TreeMap<>();
    private final Map<Hash, Snapshot> offers = new HashMap<>();
    private final Deque<ChunkRequest> stack = new ArrayDeque<>();
    private final List<TriePrefix> done = new ArrayList<>();
    private final Set<ChunkRequest> hedged = new HashSet<>(); // looked up, never iterated
    private Snapshot chosen;
    private EpochCursor furthest;
    private Optional<String> lastRejection = Optional.empty();
    private int lastProgressRound;
    private int chosenRound;
    private int abandoned;
    private int abandonedSinceProgress;
    private long maxRoundsPerSnapshot = ROUNDS_WITHOUT_OFFER;
    private volatile Optional<String> problem = Optional.empty();
    private Checkpoint newest; // newest among all offers; null until the first
    private long lastId;
    private int rounds;
    private int queueRound; // round counter across all snapshots
    private boolean ended;
    private volatile SnapshotProgress progress = new SnapshotProgress(0, 0, 0);

    /** Offers must be verified by {@code trust} and pass {@code policy}, which in particular decides on their recoveries. */
    SnapshotDownloader(LightClient trust, TrustPolicy policy, SnapshotStagingArea stage, Port port) {
        this.policy = policy;
        this.furthest = new EpochCursor(trust);
        this.trust = trust;
        this.stage = stage;
        this.port = port;
    }

    SnapshotProgress progress() {
        return progress;
    }

    /** Returns why the download has not advanced for {@link #ROUNDS_WITHOUT_OFFER} rounds, if so. Thread-safe. */
    Optional<String> problem() {
        return problem;
    }

    private String diagnose() {
        if (chosen != null) {
            return "the peers that offered block " + chosen.header().height() + " do not send its state";
        } else if (port.ahead().isEmpty()) {
            return "no connected peer has reached the required block";
        }
        return lastRejection.orElse("no peer offers a snapshot that follows from epoch " + furthest.epoch());
    }

    /** Requests snapshot offers and selects one; repeats every second until the download ends. */
    void run() {
        if (ended) {
            return;
        }
        rounds++;
        queueRound++;
        problem = queueRound - lastProgressRound > ROUNDS_WITHOUT_OFFER ? Optional.of(diagnose()) : Optional.empty();
        boolean isOfferArriving = rounds <= MAX_ROUNDS_WITH_TRANSFER
                && servers.values().stream().anyMatch(server -> server.isOfferPending);
        requestOffers();
        offers.values().removeIf(this::isTooOld);
        if (chosen == null && !offers.isEmpty() && rounds > 2) {
            choose();
        }
        if (chosen != null && isSlow()) {
            maxRoundsPerSnapshot *= 2;
            abandon();
        } else if (chosen != null && (isTooOld(chosen) || isUnavailable() || isOutvoted() || isStalled())) {
            abandon();
        }
        boolean lacksOffers = rounds > ROUNDS_WITHOUT_OFFER && !isOfferArriving;
        boolean hasTriedAll = abandonedSinceProgress >= Math.max(1, servers.size());
        if (chosen == null && problem.isPresent() && (lacksOffers || hasTriedAll)) {
            ended = true;
            port.onNoOffer();
            return;
        }
        replaceSlowest();
        hedge();
        assign();
        port.later(ROUND, this::run);
    }

    /** Ends the attempt without a call to the port. */
    void cancel() {
        ended = true;
    }

    private boolean isTooOld(Snapshot offer) {
        return offer.header().height() < Math.max(trust.trusted().height() + 1, port.minHeight());
    }

    /** A chunk that is arriving gets more time, since the link may be slow. */
    private boolean isStalled() {
        boolean isArriving =
                servers.values().stream().anyMatch(server -> server.inFlight != null && server.failures == 0);
        return queueRound - Math.max(chosenRound, lastProgressRound)
                > (isArriving ? MAX_ROUNDS_WITH_TRANSFER : ROUNDS_WITHOUT_OFFER);
    }

    /**
     * Returns whether peers that may all be Byzantine have used up their time, while another offer waits. That time doubles, so
     * an honest peer eventually gets enough.
     */
    private boolean isSlow() {
        return queueRound - chosenRound > maxRoundsPerSnapshot
                && offers.size() > 1
                && !includesHonestValidator(this::serves);
    }

    /** Of the peers that would send an epoch proof, one per round competes with the peer that sent the last. */
    private void requestOffers() {
        List<NodeId> peers = List.copyOf(port.ahead());
        boolean asksAll = !offers.isEmpty() || queueRound - lastProgressRound > ROUNDS_PER_OFFER;
        for (NodeId peer : peers) {
            Server server = servers.computeIfAbsent(peer, added -> newServer());
            boolean useless = chosen == null || !chosen.hash().equals(server.block);
            boolean hasTurn = asksAll || !server.sendsEpochs || peer.equals(peers.get(queueRound % peers.size()));
            if (useless
                    && hasTurn
                    && !server.isOfferPending
                    && queueRound >= server.retryRound
                    && server.inFlight == null
                    && !server.banned
                    && !server.paused
                    && (chosen == null || rounds % 5 == 0)) {
                requestOffer(peer, server);
            }
        }
    }

    private void requestOffer(NodeId peer, Server server) {
        EpochCursor from = server.isOnOwnBranch ? server.cursor : furthest;
        server.requestedFrom = from;
        server.retryRound = queueRound + ROUNDS_PER_OFFER;
        long id = ++lastId;
        server.id = id;
        server.isOfferPending = true; // an offer can be large, and a new request would invalidate it
        new TransferTimeout(port::later, () -> port.bulkBytesReceived(peer), () -> server.id == id)
                .start(ROUND, () -> server.isOfferPending = false);
        port.send(
                peer,
                SyncCodec.snapshotRequest(
                        server.id,
                        from.epoch(),
                        trust.trusted().height() + 1,
                        from.window(),
                        policy.checkpointHeight()));
    }

    private Server newServer() {
        Server server = new Server();
        server.cursor = new EpochCursor(trust);
        server.queuedAt = chosen == null ? abandoned : abandoned + 1;
        server.queueRound = queueRound;
        return server;
    }

    /** If peers are waiting, moves the peer that sent the least in a full round to the back of the queue. */
    private void replaceSlowest() {
        if (chosen != null && servers.values().stream().anyMatch(this::isFree)) {
            servers.values().stream()
                    .filter(server -> server.wasInFlight && server.inFlight != null)
                    .min(Comparator.<Server>comparingLong(server -> server.sent.bytesInRound())
                            .thenComparingInt(server -> server.queueRound))
                    .ifPresent(slowest -> slowest.queueRound = queueRound);
        }
        for (Server server : servers.values()) {
            server.sent.endRound();
            server.wasInFlight = server.inFlight != null;
        }
    }

    /**
     * Once nothing else is left to request, asks an idle peer for a chunk that another is slow to send. That happens once for a
     * chunk, since the node's own link may be the slow one.
     */
    private void hedge() {
        if (chosen == null || !stack.isEmpty() || servers.values().stream().noneMatch(this::isFree)) {
            return;
        }
        servers.values().stream()
                .filter(server -> server.inFlight != null && queueRound - server.requestRound > ROUNDS_BEFORE_HEDGE)
                .map(server -> server.inFlight)
                .filter(hedged::add)
                .forEach(stack::push);
    }

    private boolean isFree(Server server) {
        return serves(server) && server.inFlight == null && !server.paused;
    }

    private boolean serves(Server server) {
        return !server.banned && chosen.hash().equals(server.block);
    }

    /** Whether no peer serves the snapshot, or only unresponsive ones while another snapshot is available. */
    private boolean isUnavailable() {
        boolean responded = servers.values().stream().anyMatch(server -> serves(server) && server.failures == 0);
        boolean served = servers.values().stream().anyMatch(this::serves);
        boolean another = servers.values().stream()
                .anyMatch(server -> !server.banned && server.failures == 0 && server.block != null && !serves(server));
        return !responded && (!served || another);
    }

    /**
     * Returns whether all servers of this snapshot may be Byzantine and arbitrarily slow, while another snapshot has an honest
     * server.
     */
    private boolean isOutvoted() {
        return !includesHonestValidator(this::serves)
                && offers.values().stream().anyMatch(this::hasHonestServer);
    }

    private boolean hasHonestServer(Snapshot offer) {
        return includesHonestValidator(
                server -> !server.banned && server.failures == 0 && offer.hash().equals(server.block));
    }

    private boolean includesHonestValidator(Predicate<Server> some) {
        ValidatorSet validators = newest.config().validators();
        long power = servers.entrySet().stream()
                .filter(entry -> some.test(entry.getValue()))
                .flatMapToInt(entry -> validators.indexOf(entry.getKey()).stream())
                .mapToLong(validators::power)
                .sum();
        return power > validators.maxFaulty();
    }

    private void abandon() {
        LOG.info("abandoning the snapshot of block {}", chosen.header().height());
        abandoned++;
        abandonedSinceProgress++;
        servers.values().stream().filter(this::serves).forEach(server -> server.queuedAt = abandoned);
        progress = new SnapshotProgress(0, 0, progress.bytes());
        chosen = null;
        rounds = 0;
        offers.clear();
        stack.clear();
        done.clear();
        hedged.clear();
        servers.values().forEach(server -> {
            server.block = null;
            release(server);
        });
    }

    private void choose() {
        chosenRound = queueRound;
        chosen = Collections.max(
                offers.values(),
                Comparator.comparing(this::hasHonestServer)
                        .thenComparing(this::queuePosition, Comparator.reverseOrder())
                        .thenComparingLong(this::rank)
                        .thenComparingLong(offer -> offer.header().height()));
        LOG.info(
                "downloading the snapshot of block {} from {} peers",
                chosen.header().height(),
                rank(chosen));
        progress = new SnapshotProgress(chosen.header().height(), 0, 0);
        enqueue(new ChunkRequest(TriePrefix.TOP, chosen.header().stateRoot(), 1));
        checkComplete();
    }

    private int queuePosition(Snapshot offer) {
        return servers.values().stream()
                .filter(server -> !server.banned && offer.hash().equals(server.block))
                .mapToInt(server -> server.queuedAt)
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /** Ranks an offer by its number of servers. Unresponsive ones count only if there are no others. */
    private long rank(Snapshot offer) {
        boolean anyResponsive = servers.values().stream()
                .anyMatch(server -> !server.banned && server.block != null && server.failures == 0);
        return servers.values().stream()
                .filter(server -> !server.banned && offer.hash().equals(server.block))
                .filter(server -> server.failures == 0 || !anyResponsive)
                .count();
    }

    /** Queues a subtree unless it was already downloaded. */
    private void enqueue(ChunkRequest wanted) {
        if (wanted.hash().equals(Hash.ZERO)) {
            arrived(wanted, 0);
            return;
        }
        Optional<Integer> here = stage.storedSize(wanted.prefix(), wanted.hash());
        if (here.isPresent()) {
            done.add(wanted.prefix());
            arrived(wanted, here.get());
        } else {
            stack.push(wanted);
        }
    }

    private void arrived(ChunkRequest part, long bytes) {
        progress = new SnapshotProgress(
                progress.height(), Math.min(1, progress.share() + part.share()), progress.bytes() + bytes);
    }

    private void assign() {
        if (chosen == null || ended) {
            return;
        }
        long inFlight = servers.values().stream()
                .filter(server -> server.inFlight != null)
                .count();
        boolean isAnyThrifty = servers.values().stream()
                .anyMatch(server -> serves(server) && server.failures == 0 && !server.sent.isWasteful());
        List<Map.Entry<NodeId, Server>> line = new ArrayList<>(servers.entrySet());
        line.sort(Comparator.comparingInt(entry -> entry.getValue().queueRound));
        for (Map.Entry<NodeId, Server> entry : line) {
            Server server = entry.getValue();
            boolean free = isFree(server) && !(isAnyThrifty && server.sent.isWasteful());
            if (free && !stack.isEmpty() && inFlight < MAX_CONCURRENT_PEERS) {
                requestChunk(entry.getKey(), server, stack.pop());
                inFlight++;
            }
        }
    }

    private void requestChunk(NodeId peer, Server server, ChunkRequest wanted) {
        long id = ++lastId;
        server.id = id;
        server.inFlight = wanted;
        server.requestRound = queueRound;
        server.isOfferPending = false;
        new TransferTimeout(
                        port::later,
                        () -> port.bulkBytesReceived(peer),
                        () -> server.inFlight != null && server.id == id)
                .start(REQUEST_TIMEOUT, () -> {
                    LOG.info(
                            "{} is not responding; requesting its part of the state from other peers", peer.shortHex());
                    release(server);
                    backOff(server);
                    assign();
                });
        port.send(peer, SyncCodec.stateRequest(id, chosen.header().stateRoot(), wanted.prefix()));
    }

    /** Reassigns this peer's chunk to other peers. */
    private void release(Server server) {
        ChunkRequest wanted = server.inFlight;
        server.inFlight = null;
        if (wanted != null
                && chosen != null
                && !stack.contains(wanted)
                && serversSending(wanted).isEmpty()) {
            stack.push(wanted);
        }
    }

    private List<Server> serversSending(ChunkRequest chunk) {
        return servers.values().stream()
                .filter(server -> chunk.equals(server.inFlight))
                .toList();
    }

    private void backOff(Server server) {
        server.paused = true;
        port.later(BACKOFF.delay(++server.failures), () -> {
            server.paused = false;
            assign();
        });
    }

    private void ban(NodeId peer, Server server, String reason) {
        server.banned = true;
        port.penalize(peer, reason);
        release(server);
        assign();
    }

    void disconnected(NodeId peer) {
        Server server = servers.remove(peer);
        if (server != null) {
            release(server);
            assign();
        }
    }

    void onOffer(NodeId peer, OfferMessage message) {
        Server server = servers.get(peer);
        if (ended || server == null || server.inFlight != null || server.id == 0 || server.id != message.id()) {
            return;
        }
        server.id = 0; // one offer per request
        server.isOfferPending = false;
        server.retryRound = 0;
        server.sendsEpochs = false;
        if (message.proof().size() == 0) {
            return;
        }
        try {
            Verified verified = server.requestedFrom.verify(message);
            Optional<String> rejection = policy.rejection(verified, message.isEpochProof());
            if (rejection.isPresent()) {
                lastRejection = rejection;
                return; // not misbehaviour: its operator may trust another checkpoint
            } else if (message.isEpochProof()) {
                onEpochProof(peer, server, verified, message.proof().size());
                return;
            }
            Snapshot snapshot = server.requestedFrom.snapshot(verified, message, stage);
            if (isTooOld(snapshot)) {
                return; // unusable, but a lagging peer is not misbehaving
            }
            if (newest == null || verified.checkpoint().height() > newest.height()) {
                newest = verified.checkpoint();
            }
            if (server.requestedFrom.equals(furthest) && furthest.isFarBelow(verified)) {
                furthest = furthest.advance(verified, stage); // other offers need not repeat these transitions
            }
            server.block = snapshot.hash();
            offers.putIfAbsent(snapshot.hash(), snapshot);
            offers.keySet().removeIf(hash -> servers.values().stream().noneMatch(other -> hash.equals(other.block)));
            assign();
        } catch (MalformedException | IllegalArgumentException e) {
            if (server.isOnOwnBranch || server.requestedFrom.staged().equals(Hash.ZERO)) {
                lastRejection = Optional.of("a peer's offer is invalid: " + e.getMessage());
                ban(peer, server, "an invalid snapshot offer: " + e.getMessage());
            } else {
                server.isOnOwnBranch = true;
            }
        }
    }

    private void onEpochProof(NodeId peer, Server server, Verified epochs, int bytes) {
        EpochCursor next = server.requestedFrom.advance(epochs, stage);
        server.sendsEpochs = true;
        if (server.isOnOwnBranch) {
            server.cursor = next;
        } else if (next.epoch() > furthest.epoch()) {
            furthest = next;
        } else {
            return; // another peer was faster
        }
        lastProgressRound = queueRound;
        if (offers.isEmpty()) {
            rounds = 0; // all peers get time to make an offer
            progress = new SnapshotProgress(0, 0, progress.bytes() + bytes);
        }
        requestOffer(peer, server);
    }

    void onResponse(NodeId peer, PartMessage message) {
        Server server = servers.get(peer);
        if (ended || server == null || server.inFlight == null || server.id != message.id()) {
            return;
        }
        ChunkRequest wanted = server.inFlight;
        if (message.gone()) {
            server.queuedAt = abandoned + 1;
            server.block = null;
            release(server);
            assign();
            return;
        }
        try {
            if (message.outline().size() > 0) {
                PartialSubtree outline = PartialSubtree.decode(message.outline());
                outline(wanted, outline);
                server.sent.sentOutline(outline);
            } else {
                server.sent.sentRecords(records(wanted, message.records()));
            }
        } catch (MalformedException e) {
            ban(peer, server, "an invalid part of the state: " + e.getMessage());
            return;
        }
        server.inFlight = null;
        server.failures = 0;
        stack.remove(wanted); // a hedge that was not sent yet
        for (Server slower : serversSending(wanted)) {
            slower.inFlight = null;
            backOff(slower);
        }
        assign();
        checkComplete();
    }

    private void outline(ChunkRequest wanted, PartialSubtree outline) throws MalformedException {
        if (!outline.hash().equals(wanted.hash()) || outline instanceof PartialSubtree.End) {
            throw new MalformedException("an outline that does not match the request");
        }
        enqueueSubtrees(outline, wanted.prefix(), wanted.share());
    }

    /** Both halves of a branch get equal weight unless one is empty. An outline has no sizes, so this is an estimate. */
    private void enqueueSubtrees(PartialSubtree outline, TriePrefix prefix, double share) {
        if (outline instanceof PartialSubtree.Fork fork) {
            double ofZeros = fork.zeros().isEmpty() ? 0 : fork.ones().isEmpty() ? share : share / 2;
            enqueueSubtrees(fork.zeros(), prefix.half(0), ofZeros);
            enqueueSubtrees(fork.ones(), prefix.half(1), share - ofZeros);
        } else {
            enqueue(new ChunkRequest(prefix, outline.hash(), share));
        }
    }

    /** Stores a chunk's records, and returns their size in bytes. */
    private long records(ChunkRequest wanted, List<byte[]> records) throws MalformedException {
        StateChunk chunk = StateChunk.of(wanted.prefix(), records);
        if (!chunk.hash(wanted.prefix().depth()).equals(wanted.hash())) {
            throw new MalformedException("records that do not match the state");
        }
        stage.put(wanted.prefix(), wanted.hash(), chunk);
        lastProgressRound = queueRound;
        abandonedSinceProgress = 0;
        done.add(wanted.prefix());
        long bytes = records.stream().mapToLong(record -> record.length).sum();
        arrived(wanted, bytes);
        return bytes;
    }

    private void checkComplete() {
        boolean open = !stack.isEmpty() || servers.values().stream().anyMatch(server -> server.inFlight != null);
        if (chosen != null && !open && !ended) {
            ended = true;
            LOG.info(
                    "downloaded the snapshot of block {}: {} bytes",
                    chosen.header().height(),
                    progress.bytes());
            port.complete(chosen, List.copyOf(done));
        }
    }
}
