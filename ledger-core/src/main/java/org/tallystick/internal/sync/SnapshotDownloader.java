package org.tallystick.internal.sync;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.internal.chain.Snapshot;
import org.tallystick.internal.chain.SnapshotStage;
import org.tallystick.internal.crypto.MerkleFrontier;
import org.tallystick.internal.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.sync.SyncCodec.PartMessage;
import org.tallystick.internal.trie.PartialSubtree;
import org.tallystick.internal.trie.StateChunk;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * Downloads the state after a recent final block, for a node that is new or was offline for too long. The block is proven
 * as to any outsider; the state is fetched in parts from all peers that serve the same block, each part checked against the
 * hash that the part above it, and in the end the header, states for its place. A part that is wrong is known to be, so one
 * liar costs one answer, and one that hangs costs {@link #REQUEST_TIMEOUT}. What has come is kept over restarts. On one
 * thread.
 */
final class SnapshotDownloader {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownloader.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final int ROUNDS_WITHOUT_OFFER = 20;
    private static final int MAX_DOUBLINGS = 4;
    /** Peers asked at a time: a bound on the memory that answers take, including the largest that attackers may send. */
    private static final int MAX_ASKED = 4;

    /** What is asked for: the subtree at a place, whose hash is known, and the share of the state that it counts for. */
    private record Wanted(TriePrefix place, Hash hash, double share) {}

    private static final class Server {
        private Hash block; // whose state it serves; null when it has not said
        private Wanted asked;
        private long id;
        private int failures;
        private boolean paused;
        private boolean banned;
        private final SnapshotYield sent = new SnapshotYield();
        private int turn; // the round since which it stands in line; the earliest are asked
        private boolean wasAsked; // when the last round began
    }

    /** The environment of the downloader. */
    interface Port {
        void send(NodeId to, byte[] request);

        void penalize(NodeId peer, String reason);

        /** The peers that say they are far enough ahead. */
        Set<NodeId> ahead();

        /** Runs a task on the thread after a while. */
        void later(Duration delay, Runnable task);

        /** All parts are there. */
        void complete(Snapshot snapshot, List<TriePrefix> places);

        /** No peer offers a snapshot. */
        void hopeless();
    }

    private final LightClient trust;
    private final Predicate<Verified> isAcceptable;
    private final SnapshotStage stage;
    private final Port port;
    private final Map<NodeId, Server> servers = new TreeMap<>();
    private final Map<Hash, Snapshot> offers = new HashMap<>();
    private final Deque<Wanted> stack = new ArrayDeque<>();
    private final List<TriePrefix> done = new ArrayList<>();
    private Snapshot chosen;
    private Checkpoint newest; // of all offers; null before the first
    private long lastId;
    private int rounds;
    private int turn; // counts the rounds of all snapshots
    private boolean ended;
    private volatile SnapshotProgress progress = new SnapshotProgress(0, 0, 0);

    /** Offers must verify for {@code trust}, and {@code isAcceptable} has the last word, above all on their recoveries. */
    SnapshotDownloader(LightClient trust, Predicate<Verified> isAcceptable, SnapshotStage stage, Port port) {
        this.isAcceptable = isAcceptable;
        this.trust = trust;
        this.stage = stage;
        this.port = port;
    }

    SnapshotProgress progress() {
        return progress;
    }

    /** Asks peers for their snapshots, and chooses one of those offered; then again each second, until the end. */
    void run() {
        if (ended) {
            return;
        }
        rounds++;
        turn++;
        for (NodeId peer : port.ahead()) {
            Server server = servers.computeIfAbsent(peer, added -> newServer());
            boolean useless = chosen == null || !chosen.hash().equals(server.block);
            if (useless
                    && server.asked == null
                    && !server.banned
                    && !server.paused
                    && (chosen == null || rounds % 5 == 0)) {
                server.id = ++lastId;
                port.send(
                        peer,
                        SyncCodec.snapshotRequest(
                                server.id,
                                trust.trusted().config().epoch(),
                                trust.trusted().height() + 1));
            }
        }
        if (chosen == null && !offers.isEmpty() && rounds > 2) {
            choose();
        }
        if (chosen == null && rounds > ROUNDS_WITHOUT_OFFER) {
            ended = true;
            port.hopeless();
            return;
        }
        if (chosen != null && (isHopeless() || isOutvoted())) {
            LOG.info(
                    "too few peers serve the snapshot of block {}; looking for another",
                    chosen.header().height());
            abandon();
        }
        replaceSlowest();
        assign();
        port.later(ROUND, this::run);
    }

    private Server newServer() {
        Server server = new Server();
        server.turn = turn;
        return server;
    }

    /** While peers wait to be asked, the one that has sent least in a whole round goes to the end of the line. */
    private void replaceSlowest() {
        if (chosen != null && servers.values().stream().anyMatch(this::isFree)) {
            servers.values().stream()
                    .filter(server -> server.wasAsked && server.asked != null)
                    .min(Comparator.<Server>comparingLong(server -> server.sent.bytesInRound())
                            .thenComparingInt(server -> server.turn))
                    .ifPresent(slowest -> slowest.turn = turn);
        }
        for (Server server : servers.values()) {
            server.sent.endRound();
            server.wasAsked = server.asked != null;
        }
    }

    private boolean isFree(Server server) {
        return serves(server) && server.asked == null && !server.paused;
    }

    private boolean serves(Server server) {
        return !server.banned && chosen.hash().equals(server.block);
    }

    /** Whether no peer serves the snapshot, or only unresponsive ones while another snapshot is available. */
    private boolean isHopeless() {
        boolean answered = servers.values().stream().anyMatch(server -> serves(server) && server.failures == 0);
        boolean served = servers.values().stream().anyMatch(this::serves);
        boolean another = servers.values().stream()
                .anyMatch(server -> !server.banned && server.failures == 0 && server.block != null && !serves(server));
        return !answered && (!served || another);
    }

    /** Whether liars may be all who serve the snapshot, as slowly as they like, while another has an honest server for certain. */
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
        chosen = null;
        rounds = 0;
        offers.clear();
        stack.clear();
        done.clear();
        servers.values().forEach(server -> {
            server.block = null;
            release(server);
        });
    }

    private void choose() {
        chosen = Collections.max(
                offers.values(),
                Comparator.comparing(this::hasHonestServer)
                        .thenComparingLong(this::rank)
                        .thenComparingLong(offer -> offer.header().height()));
        LOG.info(
                "downloading the snapshot of block {} from {} peers",
                chosen.header().height(),
                rank(chosen));
        progress = new SnapshotProgress(chosen.header().height(), 0, 0);
        want(new Wanted(TriePrefix.TOP, chosen.header().stateRoot(), 1));
        checkComplete();
    }

    /** How many serve it; such that hang count for nothing, unless there are no others. */
    private long rank(Snapshot offer) {
        boolean anyAnswers = servers.values().stream()
                .anyMatch(server -> !server.banned && server.block != null && server.failures == 0);
        return servers.values().stream()
                .filter(server -> !server.banned && offer.hash().equals(server.block))
                .filter(server -> server.failures == 0 || !anyAnswers)
                .count();
    }

    /** Puts something on the list, unless it is here from before. */
    private void want(Wanted wanted) {
        if (wanted.hash().equals(Hash.ZERO)) {
            arrived(wanted, 0);
            return;
        }
        Optional<Integer> here = stage.has(wanted.place(), wanted.hash());
        if (here.isPresent()) {
            done.add(wanted.place());
            arrived(wanted, here.get());
        } else {
            stack.push(wanted);
        }
    }

    private void arrived(Wanted part, long bytes) {
        progress = new SnapshotProgress(
                progress.height(), Math.min(1, progress.share() + part.share()), progress.bytes() + bytes);
    }

    private void assign() {
        if (chosen == null) {
            return;
        }
        long asked =
                servers.values().stream().filter(server -> server.asked != null).count();
        boolean isAnyThrifty = servers.values().stream()
                .anyMatch(server -> serves(server) && server.failures == 0 && !server.sent.isWasteful());
        List<Map.Entry<NodeId, Server>> line = new ArrayList<>(servers.entrySet());
        line.sort(Comparator.comparingInt(entry -> entry.getValue().turn));
        for (Map.Entry<NodeId, Server> entry : line) {
            Server server = entry.getValue();
            boolean free = isFree(server) && !(isAnyThrifty && server.sent.isWasteful());
            if (free && !stack.isEmpty() && asked < MAX_ASKED) {
                ask(entry.getKey(), server, stack.pop());
                asked++;
            }
        }
    }

    private void ask(NodeId peer, Server server, Wanted wanted) {
        long id = ++lastId;
        server.id = id;
        server.asked = wanted;
        port.later(REQUEST_TIMEOUT, () -> {
            if (server.asked != null && server.id == id) {
                LOG.info("{} does not answer; requesting its part of the state from other peers", peer.shortHex());
                release(server);
                pause(server);
                assign();
            }
        });
        port.send(peer, SyncCodec.stateRequest(id, chosen.header().stateRoot(), wanted.place()));
    }

    /** Requests the part of this peer from others. */
    private void release(Server server) {
        if (server.asked != null) {
            if (chosen != null) {
                stack.push(server.asked);
            }
            server.asked = null;
        }
    }

    private void pause(Server server) {
        server.paused = true;
        int doublings = Math.min(server.failures++, MAX_DOUBLINGS);
        port.later(FIRST_PAUSE.multipliedBy(1L << doublings), () -> {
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

    void offered(NodeId peer, OfferMessage message) {
        Server server = servers.get(peer);
        if (ended
                || server == null
                || server.asked != null
                || server.id != message.id()
                || message.proof().size() == 0) {
            return;
        }
        try {
            server.id = 0; // one offer for one request
            Verified verified = verify(message);
            if (!isAcceptable.test(verified)) {
                return; // no fault of a peer whose operator trusts something else
            }
            Snapshot snapshot = read(verified, message);
            if (snapshot.header().height() <= trust.trusted().height()) {
                return; // of no use, and no fault of a peer that is behind
            }
            if (newest == null || verified.checkpoint().height() > newest.height()) {
                newest = verified.checkpoint();
            }
            server.block = snapshot.hash();
            offers.putIfAbsent(snapshot.hash(), snapshot);
            offers.keySet().removeIf(hash -> servers.values().stream().noneMatch(other -> hash.equals(other.block)));
            assign();
        } catch (MalformedException | IllegalArgumentException e) {
            ban(peer, server, "an invalid snapshot offer: " + e.getMessage());
        }
    }

    /** Takes every well-signed recovery for accepted, so that the caller can ask the operator about each. */
    private Verified verify(OfferMessage message) throws MalformedException {
        Proof proof = Proof.read(message.proof());
        List<Hash> recoveries = new ArrayList<>();
        for (EpochTransition step : proof.steps()) {
            if (RecoveryCertificate.standsBeside(step.last())) {
                RecoveryCertificate certificate = RecoveryCertificate.decode(step.certificate());
                recoveries.add(certificate.statement().id(trust.trusted().chainId()));
            }
        }
        VerificationResult verdict = trust.acceptingRecoveries(recoveries).verify(proof);
        if (verdict instanceof Verified verified && proof.ancestor().isEmpty()) {
            return verified;
        }
        throw new MalformedException(verdict.toString());
    }

    private static Snapshot read(Verified verified, OfferMessage message) throws MalformedException {
        List<BlockHeader> below = new ArrayList<>();
        for (Bytes header : message.headers()) {
            below.add(HeaderCodec.decode(header));
        }
        return new Snapshot(
                verified.proof().attested(),
                verified.proof().certificate(),
                MerkleFrontier.decode(message.history()),
                below,
                verified.proof().steps());
    }

    void answered(NodeId peer, PartMessage message) {
        Server server = servers.get(peer);
        if (ended || server == null || server.asked == null || server.id != message.id()) {
            return;
        }
        Wanted wanted = server.asked;
        if (message.gone()) {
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
        server.asked = null;
        server.failures = 0;
        assign();
        checkComplete();
    }

    private void outline(Wanted wanted, PartialSubtree outline) throws MalformedException {
        if (!outline.hash().equals(wanted.hash()) || outline instanceof PartialSubtree.End) {
            throw new MalformedException("an outline of something else");
        }
        wantEnds(outline, wanted.place(), wanted.share());
    }

    /** The halves of a branch count alike, unless one is empty. An outline tells no sizes, so this is an estimate. */
    private void wantEnds(PartialSubtree outline, TriePrefix place, double share) {
        if (outline instanceof PartialSubtree.Fork fork) {
            double ofZeros = fork.zeros().isEmpty() ? 0 : fork.ones().isEmpty() ? share : share / 2;
            wantEnds(fork.zeros(), place.half(0), ofZeros);
            wantEnds(fork.ones(), place.half(1), share - ofZeros);
        } else {
            want(new Wanted(place, outline.hash(), share));
        }
    }

    /** Keeps the records of a part, and returns their bytes. */
    private long records(Wanted wanted, List<byte[]> records) throws MalformedException {
        StateChunk chunk = StateChunk.of(wanted.place(), records);
        if (!chunk.hash(wanted.place().depth()).equals(wanted.hash())) {
            throw new MalformedException("records other than those of the state");
        }
        stage.put(wanted.place(), wanted.hash(), chunk);
        done.add(wanted.place());
        long bytes = records.stream().mapToLong(record -> record.length).sum();
        arrived(wanted, bytes);
        return bytes;
    }

    private void checkComplete() {
        boolean open = !stack.isEmpty() || servers.values().stream().anyMatch(server -> server.asked != null);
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
