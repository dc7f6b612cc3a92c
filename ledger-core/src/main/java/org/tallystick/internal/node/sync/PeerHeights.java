package org.tallystick.internal.node.sync;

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
import org.tallystick.support.Backoff;

/**
 * Tracks the heights that connected peers claim, and selects the next peer to query. Selection is round-robin regardless of the
 * claims, so a peer that overclaims or is slow cannot monopolise the node. Many peers may be Byzantine, so head-of-line blocks
 * are requested from the peer that has gone longest without a fault. Not thread-safe.
 */
final class PeerHeights {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(64));
    private static final int TOLERATED_FAILURES = 3;
    private static final long NONE = -1;
    private static final long SMALL_RESPONSE_BYTES = 1 << 20;

    /** A peer that lacks a requested block is assumed to have pruned it if it is this far ahead. */
    static final int PRUNED_DISTANCE = 64;

    private static final class Claim {
        private long height;
        private long reportedHeight; // self-reported
        private long prunedUpTo = NONE; // it has pruned the blocks up to this height
        private int failures;
        private boolean inBackoff;
        private long faultlessSince; // logical clock over the connections and faults of all peers
    }

    private final TreeMap<NodeId, Claim> claims = new TreeMap<>(); // one entry per connected peer
    private PowerByHeight powerByHeight; // of all claims, for the last queried validator set; initially null
    private NodeId last;
    private long faultClock;

    void connected(NodeId peer) {
        if (claims.putIfAbsent(peer, new Claim()) == null) {
            recordFault(peer); // reconnecting must not clear a fault
            if (powerByHeight != null) {
                powerByHeight.add(peer, 0);
            }
        }
    }

    /** Records that a peer was late or failed to deliver claimed blocks. It then ranks last in {@link #mostReliable}. */
    void recordFault(NodeId peer) {
        Optional.ofNullable(claims.get(peer)).ifPresent(claim -> claim.faultlessSince = ++faultClock);
    }

    /** Among idle peers that have the height, selects the one with the longest time since a failure. */
    Optional<NodeId> mostReliable(long height, Set<NodeId> busy) {
        return claims.entrySet().stream()
                .filter(entry -> isUseful(entry.getValue(), height) && !busy.contains(entry.getKey()))
                .min(Comparator.comparingLong(entry -> entry.getValue().faultlessSince))
                .map(Map.Entry::getKey);
    }

    void disconnected(NodeId peer) {
        Claim claim = claims.remove(peer);
        if (claim != null && powerByHeight != null) {
            powerByHeight.remove(peer, claim.reportedHeight);
        }
    }

    /** Records a peer's reported height. Returns false if it is unchanged, which does not justify another request. */
    boolean reportHeight(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim == null || claim.reportedHeight == height) {
            return false;
        }
        if (powerByHeight != null) {
            powerByHeight.remove(peer, claim.reportedHeight);
            powerByHeight.add(peer, height);
        }
        claim.height = height;
        claim.reportedHeight = height;
        claim.inBackoff = false;
        return true;
    }

    /** Records that a peer has shown a height to be final. */
    void raiseHeight(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim != null) {
            claim.height = Math.max(claim.height, height);
            claim.inBackoff = false;
        }
    }

    /** Returns the next idle peer from which to request blocks at and above a height. */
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
        return !claim.inBackoff && claim.height >= height && claim.prunedUpTo < height;
    }

    /** Returns the peers that report at least the given height. */
    Set<NodeId> atLeast(long height) {
        Set<NodeId> found = new TreeSet<>(claims.keySet());
        found.removeIf(peer -> claims.get(peer).height < height);
        return found;
    }

    /** Returns the greatest height claimed by a peer that is not in backoff and may have the next block; 0 if there is none. */
    long greatest(long own) {
        long greatest = 0;
        for (Claim claim : claims.values()) {
            greatest = claim.inBackoff || claim.prunedUpTo > own ? greatest : Math.max(greatest, claim.height);
        }
        return greatest;
    }

    /** Returns a height that enough validators claim for at least one to be honest; 0 if too few have reported. */
    long credible(ValidatorSet validators) {
        if (powerByHeight == null || !powerByHeight.isOf(validators)) {
            powerByHeight = new PowerByHeight(validators);
            claims.forEach((peer, claim) -> powerByHeight.add(peer, claim.reportedHeight));
        }
        return powerByHeight.credibleHeight();
    }

    /**
     * Records a response. A small response with less than half of the available blocks counts as a fault.
     *
     * @param certain a height known to be final, so that a peer cannot avoid this by claiming a low height
     */
    void delivered(DownloadScheduler.PendingRequest request, Range range, long certain) {
        Claim claim = claims.get(request.peer());
        if (claim == null) {
            return;
        }
        claim.failures = 0;
        long possible = Math.min(request.to(), Math.max(claim.height, certain)) - request.from() + 1;
        if (range.bytes() < SMALL_RESPONSE_BYTES && 2L * range.blocks().size() < possible) {
            recordFault(request.peer());
        }
    }

    /**
     * Records that a peer lacks the block at a height. Either it has no more blocks until it reports a new height, or it is far
     * ahead and has permanently pruned this block and all below.
     */
    void recordMissing(NodeId peer, long height) {
        Claim claim = claims.get(peer);
        if (claim == null) {
            return;
        }
        recordFault(peer);
        if (claim.reportedHeight >= height + PRUNED_DISTANCE) {
            claim.prunedUpTo = Math.max(claim.prunedUpTo, height);
        } else {
            claim.height = 0;
            claim.inBackoff = false;
        }
    }

    /**
     * Returns the peers' height if all have pruned the given block. Returns 0 if a peer may have it, or if no more than a third
     * of the voting power, which may be Byzantine, reports it as pruned.
     */
    long heightIfPruned(long height, ValidatorSet validators) {
        for (Claim claim : claims.values()) {
            boolean mayRespond = !claim.inBackoff || claim.failures < TOLERATED_FAILURES;
            if (claim.height >= height && claim.prunedUpTo < height && mayRespond) {
                return 0;
            }
        }
        return heightOfPruning(height, validators);
    }

    /** Like {@link #heightIfPruned}, whatever the other peers claim to have. */
    long heightOfPruning(long height, ValidatorSet validators) {
        PowerByHeight pruned = new PowerByHeight(validators);
        claims.forEach((peer, claim) -> {
            if (claim.prunedUpTo >= height) {
                pruned.add(peer, claim.reportedHeight);
            }
        });
        return pruned.credibleHeight();
    }

    boolean isPrunedByAny(long height) {
        return claims.values().stream().anyMatch(claim -> claim.prunedUpTo >= height);
    }

    /** Returns whether no connected peer reports a lower height. */
    boolean haveAllReached(long height) {
        return claims.values().stream().allMatch(claim -> claim.reportedHeight >= height);
    }

    /** Puts a peer into backoff, which ends early on a new report. Returns the duration if the peer is still connected. */
    Optional<Duration> failed(NodeId peer) {
        Claim claim = claims.get(peer);
        if (claim == null) {
            return Optional.empty();
        }
        recordFault(peer);
        claim.inBackoff = true;
        return Optional.of(BACKOFF.delay(++claim.failures));
    }

    /** Ends a peer's backoff. */
    void endBackoff(NodeId peer) {
        Optional.ofNullable(claims.get(peer)).ifPresent(claim -> claim.inBackoff = false);
    }
}
