package org.tallystick.internal.sync;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * The heights that connected peers claim, and the next peer to ask. They take turns, whatever they claim, so that one that
 * claims much and delivers little, or slowly, does not keep this node from the others. Liars can be many, so the
 * blocks that all others wait for are asked of the peer that has gone longest without a fault. One thread uses it.
 */
final class PeerHeights {
    private static final long FIRST_PAUSE_MS = 2_000;
    private static final int MAX_DOUBLINGS = 5;
    private static final int FAILURES_IN_GOOD_FAITH = 3;
    private static final long NONE = -1;
    private static final long SMALL_ANSWER_BYTES = 1 << 20;

    /** A peer this far above a requested block that does not have it has pruned it. */
    private static final int FAR = 64;

    private static final class Claim {
        private long height;
        private long stands; // by its own word
        private long removed = NONE; // blocks up to this height it had and has no more
        private int failures;
        private boolean passedOver;
        private long faultlessSince; // counted in connections and faults of all peers
    }

    private final TreeMap<NodeId, Claim> claims = new TreeMap<>(); // one entry a connected peer
    private PowerByHeight standing; // of all claims, by the validators last asked about; null before that
    private NodeId last;
    private long lastInLine;

    void connected(NodeId peer) {
        if (claims.putIfAbsent(peer, new Claim()) == null) {
            disappointed(peer); // a new connection must not be better than a fault
            if (standing != null) {
                standing.add(peer, 0);
            }
        }
    }

    /** A peer was late, or has not sent what it claims to have. It goes behind all others for {@link #senior}. */
    void disappointed(NodeId peer) {
        Optional.ofNullable(claims.get(peer)).ifPresent(claim -> claim.faultlessSince = ++lastInLine);
    }

    /** Of the peers that have a height and are not busy, the one that has gone longest without a fault. */
    Optional<NodeId> senior(long height, Set<NodeId> busy) {
        return claims.entrySet().stream()
                .filter(entry -> isUseful(entry.getValue(), height) && !busy.contains(entry.getKey()))
                .min(Comparator.comparingLong(entry -> entry.getValue().faultlessSince))
                .map(Map.Entry::getKey);
    }

    void disconnected(NodeId peer) {
        Claim claim = claims.remove(peer);
        if (claim != null && standing != null) {
            standing.remove(peer, claim.stands);
        }
    }

    /** A peer says where it stands; false when it has said the same before, which is no reason to ask it again. */
    boolean stands(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim == null || claim.stands == height) {
            return false;
        }
        if (standing != null) {
            standing.remove(peer, claim.stands);
            standing.add(peer, height);
        }
        claim.height = height;
        claim.stands = height;
        claim.passedOver = false;
        return true;
    }

    /** A peer has shown that something is final. */
    void reaches(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim != null) {
            claim.height = Math.max(claim.height, height);
            claim.passedOver = false;
        }
    }

    /** The peer to be asked next for what is at a height and above, of those that are not busy. */
    Optional<NodeId> next(long height, Set<NodeId> busy) {
        Set<NodeId> behind =
                last == null ? Set.of() : claims.tailMap(last, false).keySet();
        Optional<NodeId> next = Stream.concat(behind.stream(), claims.keySet().stream())
                .filter(peer -> isUseful(claims.get(peer), height) && !busy.contains(peer))
                .findFirst();
        last = next.orElse(last);
        return next;
    }

    private static boolean isUseful(Claim claim, long height) {
        return !claim.passedOver && claim.height >= height && claim.removed < height;
    }

    /** The peers that say they are at a height or above. */
    Set<NodeId> atLeast(long height) {
        Set<NodeId> found = new TreeSet<>(claims.keySet());
        found.removeIf(peer -> claims.get(peer).height < height);
        return found;
    }

    /** The greatest height claimed by one that is not passed over, and may have the block above this one; 0 for none. */
    long greatest(long own) {
        long greatest = 0;
        for (Claim claim : claims.values()) {
            greatest = claim.passedOver || claim.removed > own ? greatest : Math.max(greatest, claim.height);
        }
        return greatest;
    }

    /**
     * A height that some of the validators say they have reached and that not all of them lie about; 0 when too few say
     * anything.
     */
    long credible(ValidatorSet validators) {
        if (standing == null || !standing.isOf(validators)) {
            standing = new PowerByHeight(validators);
            claims.forEach((peer, claim) -> standing.add(peer, claim.stands));
        }
        return standing.beyondLies();
    }

    /**
     * A peer has answered. A small answer with less than half of what it could have sent is a fault.
     *
     * @param certain a height that is known to be final, so that a low claim is no excuse
     */
    void delivered(DownloadScheduler.Open request, Range range, long certain) {
        Claim claim = claims.get(request.peer());
        if (claim == null) {
            return;
        }
        claim.failures = 0;
        long possible = Math.min(request.to(), Math.max(claim.height, certain)) - request.from() + 1;
        if (range.bytes() < SMALL_ANSWER_BYTES && 2L * range.blocks().size() < possible) {
            disappointed(request.peer());
        }
    }

    /**
     * The peer says itself that it has not the block at a height: it has nothing more, until it says something else; or it
     * stands far above and has removed it, with all below, and then will not have it again.
     */
    void hasNothing(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim == null) {
            return;
        }
        disappointed(peer);
        if (claim.stands >= height + FAR) {
            claim.removed = Math.max(claim.removed, height);
        } else {
            claim.height = 0;
            claim.passedOver = false;
        }
    }

    /**
     * The height of peers when all of them have pruned the block at a height; 0 when a peer may have it, or when no more
     * than a third of the voting power says that it has removed it, as that may be a lie.
     */
    long standsWithout(long height, ValidatorSet validators) {
        PowerByHeight pruned = new PowerByHeight(validators);
        for (Map.Entry<NodeId, Claim> entry : claims.entrySet()) {
            Claim claim = entry.getValue();
            boolean mayAnswer = !claim.passedOver || claim.failures < FAILURES_IN_GOOD_FAITH;
            if (claim.height >= height && claim.removed < height && mayAnswer) {
                return 0;
            }
            if (claim.removed >= height) {
                pruned.add(entry.getKey(), claim.stands);
            }
        }
        return pruned.beyondLies();
    }

    /** The peer is passed over for a while, or until it says something new; how long, if it is still connected. */
    Optional<Duration> failed(NodeId peer) {
        Claim claim = claims.get(peer);
        if (claim == null) {
            return Optional.empty();
        }
        disappointed(peer);
        claim.passedOver = true;
        int doublings = Math.min(claim.failures++, MAX_DOUBLINGS);
        return Optional.of(Duration.ofMillis(FIRST_PAUSE_MS << doublings));
    }

    /** The while is over. */
    void again(NodeId peer) {
        Optional.ofNullable(claims.get(peer)).ifPresent(claim -> claim.passedOver = false);
    }
}
