package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.CacheShares.CacheShare;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Spreads the drafts of each sender over its lanes. Thread-safe.
 *
 * <p>A draft takes the lowest lane that no other draft holds, because every lane that has been used is state. It holds the lane
 * until it is settled, its sequence number is used, or it expires. Any client can ask for a draft and never submit it, so a hold
 * is only a preference: no draft waits or is refused for one. If no lane is free, two drafts share a sequence number, and the
 * ledger runs at most one of them.
 */
final class DraftLanes {
    /** Bounds the work of one draft on a ledger with more lanes. */
    private static final int MAX_LANES = 1_024;

    /** The number of held lanes that a draft reads, to find those whose transactions were submitted elsewhere. */
    private static final int MAX_READS = 32;

    /** A signed-in sender avoids at most this many drafts of other clients, which could otherwise make it open every lane. */
    private static final int MAX_FOREIGN_HOLDS = 16;

    /** The final state of the ledger. Its methods may block. */
    interface LaneReader {
        int maxLanes();

        long height();

        long nextSequence(AccountId sender, int lane);

        /** Whether the sender's quota covers the state of another lane. */
        boolean mayOpenLane(AccountId sender);
    }

    /**
     * A request for a lane.
     *
     * @param isBySender whether the client is signed in as the sender
     * @param lane present if the client has chosen it
     * @param validity how long the draft can be submitted
     */
    record LaneRequest(
            AccountId sender, GatewayPayer client, boolean isBySender, OptionalInt lane, Duration validity) {}

    /** A draft's claim to a lane. Its mutable fields are guarded by the {@link DraftLanes}. */
    private static final class Hold {
        private final LaneRequest request;
        private final int lane;
        private final long expiresAtNanos;
        private Hash id; // null until the draft is complete
        private long sequence;
        private long readAtHeight;

        private Hold(LaneRequest request, int lane, long nowNanos) {
            this.request = request;
            this.lane = lane;
            this.expiresAtNanos = nowNanos + request.validity().toNanos();
        }

        private boolean yieldsTo(LaneRequest other) {
            return other.isBySender() || !request.isBySender();
        }
    }

    private final LaneReader reader;
    private final LongSupplier nanoTime;
    private final Map<Tier, CacheShare> shares;

    // Guarded by this. Each collection of holds has the oldest first.
    private final Map<AccountId, Map<Integer, Hold>> holdsBySender = new HashMap<>();
    private final Map<Tier, Set<Hold>> holdsByTier = new EnumMap<>(Tier.class);

    DraftLanes(LaneReader reader, LongSupplier nanoTime, CacheShares caches) {
        this.reader = reader;
        this.nanoTime = nanoTime;
        this.shares = caches.newSharesByTier(CacheShares.CacheKind.DRAFTS);
        shares.keySet().forEach(tier -> holdsByTier.put(tier, new LinkedHashSet<>()));
    }

    /** Completes a draft with a lane and its next sequence number. Reads on the calling thread. */
    Transaction assign(LaneRequest request, Transaction.Builder draft) {
        AccountId sender = request.sender();
        int maxLanes = reader.maxLanes();
        long height = reader.height();
        boolean hasOthers = request.lane().isEmpty() && releaseUsed(sender, height);
        Hold hold = take(request, maxLanes);
        try {
            long sequence = reader.nextSequence(sender, hold.lane);
            if (sequence == 0 && hasOthers && !reader.mayOpenLane(sender)) {
                hold = moveToOpenLane(hold);
                sequence = reader.nextSequence(sender, hold.lane);
            }
            Transaction body = draft.laneAndSequence(hold.lane, sequence).build();
            Hash id = TransactionCodec.id(body);
            synchronized (this) {
                hold.id = id;
                hold.sequence = sequence;
                hold.readAtHeight = height;
            }
            return body;
        } catch (RuntimeException e) {
            release(hold);
            throw e;
        }
    }

    /** Frees the lane of a draft that is final or will not be. Does not block. */
    synchronized void settle(AccountId sender, int lane, Hash id) {
        Hold hold = holdsOf(sender).get(lane);
        if (hold != null && id.equals(hold.id)) {
            release(hold);
        }
    }

    /** Returns the number of drafts that hold a lane. */
    synchronized int size() {
        return holdsByTier.values().stream().mapToInt(Set::size).sum();
    }

    /** Frees lanes whose sequence numbers have been used, and returns whether the sender has drafts left. */
    private boolean releaseUsed(AccountId sender, long height) {
        for (Hold hold : leastRecentlyRead(sender, height)) {
            long next = reader.nextSequence(sender, hold.lane);
            synchronized (this) {
                hold.readAtHeight = height;
                if (next > hold.sequence) {
                    release(hold);
                }
            }
        }
        synchronized (this) {
            return holdsBySender.containsKey(sender);
        }
    }

    private synchronized List<Hold> leastRecentlyRead(AccountId sender, long height) {
        return holdsOf(sender).values().stream()
                .filter(hold -> hold.id != null && hold.readAtHeight < height)
                .sorted(Comparator.comparingLong(hold -> hold.readAtHeight))
                .limit(MAX_READS)
                .toList();
    }

    private synchronized Hold take(LaneRequest request, int maxLanes) {
        holdsByTier.keySet().forEach(this::trim);
        if (request.lane().isEmpty()) {
            return hold(request, choose(request, Math.min(maxLanes, MAX_LANES)));
        }
        int lane = request.lane().getAsInt() % maxLanes;
        boolean isHeld = holdsOf(request.sender()).containsKey(lane);
        return isHeld && !request.isBySender() ? new Hold(request, lane, nanoTime.getAsLong()) : hold(request, lane);
    }

    private int choose(LaneRequest request, int lanes) {
        Map<Integer, Hold> holds = holdsOf(request.sender());
        if (request.isBySender()) {
            List<Integer> foreign = holds.values().stream()
                    .filter(hold -> hold.lane < lanes && !hold.request.isBySender())
                    .map(hold -> hold.lane)
                    .sorted()
                    .toList();
            if (foreign.size() > MAX_FOREIGN_HOLDS || (!foreign.isEmpty() && holds.size() >= lanes)) {
                return Math.min(foreign.get(0), lowestFree(holds));
            }
        }
        int free = lowestFree(holds);
        if (free < lanes) {
            return free;
        }
        return laneToShare(
                        request,
                        holds.values().stream()
                                .filter(hold -> hold.lane < lanes)
                                .toList())
                .orElse(0);
    }

    private static int lowestFree(Map<Integer, Hold> holds) {
        int lane = 0;
        while (holds.containsKey(lane)) {
            lane++;
        }
        return lane;
    }

    /** Returns the lane of the oldest draft of the client that has the most. */
    private static Optional<Integer> laneToShare(LaneRequest request, Collection<Hold> holds) {
        return holds.stream()
                .filter(hold -> hold.yieldsTo(request))
                .collect(Collectors.groupingBy(hold -> hold.request.client(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .map(ofClient -> ofClient.get(0).lane);
    }

    private synchronized Hold moveToOpenLane(Hold unopened) {
        release(unopened);
        List<Hold> open = holdsOf(unopened.request.sender()).values().stream()
                .filter(hold -> hold.sequence > 0)
                .toList();
        return hold(unopened.request, laneToShare(unopened.request, open).orElse(0));
    }

    /** Returns a hold, which replaces the lane's present one unless that has priority. */
    private Hold hold(LaneRequest request, int lane) {
        Hold hold = new Hold(request, lane, nanoTime.getAsLong());
        Hold present = holdsOf(request.sender()).get(lane);
        if (present != null) {
            if (!present.yieldsTo(request)) {
                return hold;
            }
            release(present);
        }
        holdsBySender
                .computeIfAbsent(request.sender(), none -> new LinkedHashMap<>())
                .put(lane, hold);
        holdsByTier.get(request.client().tier()).add(hold);
        trim(request.client().tier());
        return hold;
    }

    /** Forgets a tier's oldest drafts while they have expired, or exceed its share of the memory. */
    private void trim(Tier tier) {
        Set<Hold> holds = holdsByTier.get(tier);
        long now = nanoTime.getAsLong();
        while (shares.get(tier).isExceededBy(holds.size())
                || (!holds.isEmpty() && now - holds.iterator().next().expiresAtNanos > 0)) {
            release(holds.iterator().next());
        }
    }

    private synchronized void release(Hold hold) {
        if (holdsByTier.get(hold.request.client().tier()).remove(hold)) {
            Map<Integer, Hold> holds = holdsOf(hold.request.sender());
            holds.remove(hold.lane);
            if (holds.isEmpty()) {
                holdsBySender.remove(hold.request.sender());
            }
        }
    }

    private Map<Integer, Hold> holdsOf(AccountId sender) {
        return holdsBySender.getOrDefault(sender, Map.of());
    }
}
