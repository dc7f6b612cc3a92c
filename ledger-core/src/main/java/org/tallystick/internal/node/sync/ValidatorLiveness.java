package org.tallystick.internal.node.sync;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * Failure detector: tracks which validators are participating, from the status heartbeat that they send every second. Time is
 * counted in local rounds, two per second, so a node that was suspended does not consider the others offline. A peer that
 * reports being idle stays online until its next status or until it disconnects. Thread-safe.
 */
public final class ValidatorLiveness {
    /** A peer that is silent for more rounds than this is considered offline. */
    private static final int MAX_SILENT_ROUNDS = 4;

    /** Newly connected validators exchange some messages before they vote, and a cold JVM is slow. */
    private static final int WARM_UP_ROUNDS = 10;

    private static final BitSet NONE = new BitSet();

    private final Map<NodeId, Long> lastSeen = new ConcurrentHashMap<>(); // round number, per connected peer
    private final Map<NodeId, Long> connectedIn = new ConcurrentHashMap<>(); // round number, per connected peer
    private final Map<NodeId, BitSet> reports = new ConcurrentHashMap<>(); // per connected peer
    private final Map<NodeId, Long> heights = new ConcurrentHashMap<>(); // of those reports
    private final Set<NodeId> idle = ConcurrentHashMap.newKeySet(); // by those reports
    private final AtomicLong round = new AtomicLong();
    private volatile long lastLoss = Long.MIN_VALUE / 2; // the round in which a peer last disconnected

    /** Starts a round, and returns its number. */
    public long nextRound() {
        return round.incrementAndGet();
    }

    void connected(NodeId peer) {
        connectedIn.put(peer, round.get());
        lastSeen.put(peer, round.get());
    }

    void disconnected(NodeId peer) {
        lastLoss = round.get();
        connectedIn.remove(peer);
        lastSeen.remove(peer);
        reports.remove(peer);
        heights.remove(peer);
        idle.remove(peer);
    }

    /** Records a consensus message from a peer. */
    public void seen(NodeId peer) {
        lastSeen.replace(peer, round.get());
    }

    /** Returns whether the status has changed. The idle flag is ignored, or two nodes would keep each other active. */
    boolean reported(NodeId peer, SyncCodec.StatusMessage status) {
        boolean wasAlive = isAlive(peer);
        if (lastSeen.replace(peer, round.get()) == null) {
            return false;
        }
        if (status.isIdle()) {
            idle.add(peer);
        } else {
            idle.remove(peer);
        }
        Long heightBefore = heights.put(peer, status.height());
        BitSet reportBefore = reports.put(peer, status.takingPart());
        boolean isSame = Objects.equals(heightBefore, status.height())
                && status.takingPart().equals(reportBefore);
        return !isSame || (!wasAlive && !status.isIdle());
    }

    /** Returns a copy without the reports of peers above a height, which may refer to another epoch's validators. */
    public ValidatorLiveness upTo(long height) {
        ValidatorLiveness copy = new ValidatorLiveness();
        copy.round.set(round.get());
        copy.lastSeen.putAll(lastSeen);
        copy.reports.putAll(reports);
        copy.idle.addAll(idle);
        copy.reports.keySet().removeIf(peer -> heights.getOrDefault(peer, 0L) > height);
        return copy;
    }

    /** Encodes this node's status; {@code votes} is whether it is participating, if it is a validator. */
    public byte[] status(BlockState head, NodeId self, boolean votes, boolean isIdle) {
        BitSet seenValidators = seen(head.epochInfo().config().validators(), self, votes);
        return SyncCodec.status(head.height(), head.hash(), seenValidators, isIdle);
    }

    /** Returns whether a peer was seen recently. */
    public boolean isAlive(NodeId peer) {
        return idle.contains(peer)
                || round.get() - lastSeen.getOrDefault(peer, Long.MIN_VALUE / 2) <= MAX_SILENT_ROUNDS;
    }

    /** Returns the height in a connected peer's last status. */
    public OptionalLong heightOf(NodeId peer) {
        Long height = heights.get(peer);
        return height == null ? OptionalLong.empty() : OptionalLong.of(height);
    }

    /** Whether a peer has disconnected within about the last two seconds. */
    public boolean hasLostPeerRecently() {
        return round.get() - lastLoss <= MAX_SILENT_ROUNDS;
    }

    /** Whether this peer's connection is less than about five seconds old. */
    public boolean hasJustConnected(NodeId peer) {
        return round.get() - connectedIn.getOrDefault(peer, Long.MIN_VALUE / 2) <= WARM_UP_ROUNDS;
    }

    private BitSet seen(ValidatorSet validators, NodeId self, boolean votes) {
        BitSet seenValidators = new BitSet();
        for (int i = 0; i < validators.size(); i++) {
            NodeId node = validators.get(i).node();
            seenValidators.set(i, node.equals(self) ? votes : isAlive(node) && reportsOnline(node, i));
        }
        return seenValidators;
    }

    private boolean reportsOnline(NodeId peer, int validator) {
        return reports.getOrDefault(peer, NONE).get(validator);
    }

    /**
     * Returns the participating validators by index. These are the ones that this node sees directly and, where it has no
     * connection, those reported by more voting power than can be Byzantine, or by all its peers if it sees fewer. A node that
     * reaches only observers relies on their reports.
     */
    public BitSet present(ValidatorSet validators, NodeId self, boolean votes) {
        BitSet seenValidators = seen(validators, self, votes);
        if (seenValidators.cardinality() == validators.size()) {
            return seenValidators;
        }
        BitSet present = (BitSet) seenValidators.clone();
        Stream<NodeId> others = seenValidators.isEmpty()
                ? reports.keySet().stream()
                        .filter(peer -> validators.indexOf(peer).isEmpty())
                : seenValidators.stream().mapToObj(by -> validators.get(by).node());
        List<NodeId> reporters = others.toList();
        long all = weight(reporters.stream(), validators);
        long enough = Math.max(1, Math.min(validators.maxFaulty() + 1, all));
        for (int i = 0; i < validators.size(); i++) {
            int other = i;
            if (!lastSeen.containsKey(validators.get(i).node())
                    && weight(reporters.stream().filter(by -> reportsOnline(by, other)), validators) >= enough) {
                present.set(i);
            }
        }
        return present;
    }

    /** Returns the total voting power of the given peers; an observer counts as 1. */
    private static long weight(Stream<NodeId> peers, ValidatorSet validators) {
        return peers.mapToInt(peer -> validators.indexOf(peer).orElse(-1))
                .mapToLong(index -> index < 0 ? 1 : validators.power(index))
                .sum();
    }
}
