package org.tallystick.internal.sync;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * The validators that take part, by the status that they send every second. Time is counted in rounds of this node's own,
 * two a second, so that a node that was halted does not take the others for gone. A peer that has said that it is idle is there
 * until its next status, or until its connection ends. Safe for use by several threads.
 */
public final class Presence {
    /** A peer that was silent for more rounds than this is gone. */
    private static final int MAX_SILENT_ROUNDS = 4;

    /** Validators that have just met need some messages before they vote, and a JVM that has just started is slow. */
    private static final int INTRODUCTION_ROUNDS = 10;

    private static final BitSet NONE = new BitSet();

    private final Map<NodeId, Long> lastHeard = new ConcurrentHashMap<>(); // in which round; of the connected peers
    private final Map<NodeId, Long> connectedIn = new ConcurrentHashMap<>(); // which round; of the connected peers
    private final Map<NodeId, BitSet> reports = new ConcurrentHashMap<>(); // of the connected peers
    private final Map<NodeId, Long> heights = new ConcurrentHashMap<>(); // of those reports
    private final Set<NodeId> idle = ConcurrentHashMap.newKeySet(); // by those reports
    private final AtomicLong round = new AtomicLong();
    private volatile long lastLoss = Long.MIN_VALUE / 2; // the round in which a peer last disconnected

    /** Begins a round, and returns its number. */
    public long nextRound() {
        return round.incrementAndGet();
    }

    void connected(NodeId peer) {
        connectedIn.put(peer, round.get());
        lastHeard.put(peer, round.get());
    }

    void disconnected(NodeId peer) {
        lastLoss = round.get();
        connectedIn.remove(peer);
        lastHeard.remove(peer);
        reports.remove(peer);
        heights.remove(peer);
        idle.remove(peer);
    }

    /** The engine of a peer has sent a message. */
    public void heard(NodeId peer) {
        lastHeard.replace(peer, round.get());
    }

    /** Returns whether the status has news. That a peer is idle or active is none, or two would keep each other active. */
    boolean reported(NodeId peer, SyncCodec.StatusMessage status) {
        boolean wasAlive = isAlive(peer);
        if (lastHeard.replace(peer, round.get()) == null) {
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

    /** A copy without the reports of peers above a height, which may speak of the validators of another epoch. */
    public Presence upTo(long height) {
        Presence copy = new Presence();
        copy.round.set(round.get());
        copy.lastHeard.putAll(lastHeard);
        copy.reports.putAll(reports);
        copy.idle.addAll(idle);
        copy.reports.keySet().removeIf(peer -> heights.getOrDefault(peer, 0L) > height);
        return copy;
    }

    /** The status for peers; {@code votes} says whether it takes part itself, if it is a validator. */
    public byte[] status(BlockState head, NodeId self, boolean votes, boolean isIdle) {
        BitSet heard = heard(head.epochInfo().config().validators(), self, votes);
        return SyncCodec.status(head.height(), head.hash(), heard, isIdle);
    }

    /** Whether a peer has given a sign of life lately. */
    public boolean isAlive(NodeId peer) {
        return idle.contains(peer)
                || round.get() - lastHeard.getOrDefault(peer, Long.MIN_VALUE / 2) <= MAX_SILENT_ROUNDS;
    }

    /** Whether a peer has disconnected within about the last two seconds. */
    public boolean hasLostPeerLately() {
        return round.get() - lastLoss <= MAX_SILENT_ROUNDS;
    }

    /** Whether this peer's connection is less than about five seconds old. */
    public boolean hasJustConnected(NodeId peer) {
        return round.get() - connectedIn.getOrDefault(peer, Long.MIN_VALUE / 2) <= INTRODUCTION_ROUNDS;
    }

    private BitSet heard(ValidatorSet validators, NodeId self, boolean votes) {
        BitSet heard = new BitSet();
        for (int i = 0; i < validators.size(); i++) {
            NodeId node = validators.get(i).node();
            heard.set(i, node.equals(self) ? votes : isAlive(node) && says(node, i));
        }
        return heard;
    }

    private boolean says(NodeId peer, int validator) {
        return reports.getOrDefault(peer, NONE).get(validator);
    }

    /**
     * The validators that take part, by index: those that this node hears, and where it has no connection, those that others
     * hear who have more power than may lie, or all others when this node hears so few. One that hears no validator, as it
     * reaches only observers, goes by those.
     */
    public BitSet present(ValidatorSet validators, NodeId self, boolean votes) {
        BitSet heard = heard(validators, self, votes);
        if (heard.cardinality() == validators.size()) {
            return heard;
        }
        BitSet present = (BitSet) heard.clone();
        Stream<NodeId> others = heard.isEmpty()
                ? reports.keySet().stream()
                        .filter(peer -> validators.indexOf(peer).isEmpty())
                : heard.stream().mapToObj(by -> validators.get(by).node());
        List<NodeId> witnesses = others.toList();
        long all = weight(witnesses.stream(), validators);
        long enough = Math.max(1, Math.min(validators.maxFaulty() + 1, all));
        for (int i = 0; i < validators.size(); i++) {
            int other = i;
            if (!lastHeard.containsKey(validators.get(i).node())
                    && weight(witnesses.stream().filter(by -> says(by, other)), validators) >= enough) {
                present.set(i);
            }
        }
        return present;
    }

    /** The power of some peers; an observer counts as 1. */
    private static long weight(Stream<NodeId> peers, ValidatorSet validators) {
        return peers.mapToInt(peer -> validators.indexOf(peer).orElse(-1))
                .mapToLong(index -> index < 0 ? 1 : validators.power(index))
                .sum();
    }
}
