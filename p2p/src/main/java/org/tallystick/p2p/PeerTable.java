package org.tallystick.p2p;

import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.tallystick.model.NodeId;

/**
 * A ledger's established channels, at most one per node. Each has a slot number, which indexes per-peer bit sets elsewhere.
 * Modified on the I/O thread, readable from any thread.
 */
final class PeerTable {
    /** When all slots are in use, a node evicts a peer of lower rank. */
    private enum Rank {
        UNKNOWN,
        MEMBER,
        ESSENTIAL
    }

    private final int capacity;
    private final Predicate<NodeId> essential;
    private final Predicate<NodeId> member;
    private final Map<NodeId, PeerChannel> byId = new ConcurrentHashMap<>();
    private final BitSet slots = new BitSet();

    /**
     * Creates an empty table.
     *
     * @param capacity the maximum number of connections
     * @param essential the nodes that may evict another peer when the table is full
     * @param member the nodes that may evict an unknown peer when the table is full
     */
    PeerTable(int capacity, Predicate<NodeId> essential, Predicate<NodeId> member) {
        this.capacity = capacity;
        this.member = member;
        this.essential = essential;
    }

    /** Whether a new node can get a slot. */
    boolean hasSlotFor(NodeId id) {
        return size() < capacity || evictionCandidate(rankOf(id)).isPresent();
    }

    /** Whether an essential node could evict a connected peer. */
    boolean hasEvictable() {
        return evictionCandidate(Rank.ESSENTIAL).isPresent();
    }

    /** If the table is full, evicts a peer that the new node outranks. */
    Optional<PeerChannel> evictFor(NodeId newcomer) {
        Optional<PeerChannel> gone = size() >= capacity ? evictionCandidate(rankOf(newcomer)) : Optional.empty();
        gone.ifPresent(this::remove);
        return gone;
    }

    /** Whether a node is essential to the ledger. */
    boolean isEssential(NodeId id) {
        return essential.test(id);
    }

    /** Whether the ledger lists a node. */
    boolean isMember(NodeId id) {
        return member.test(id);
    }

    private Rank rankOf(NodeId id) {
        if (essential.test(id)) {
            return Rank.ESSENTIAL;
        }
        return member.test(id) ? Rank.MEMBER : Rank.UNKNOWN;
    }

    /** Returns a lowest-ranked peer, if it ranks below the given rank. */
    private Optional<PeerChannel> evictionCandidate(Rank rank) {
        return byId.values().stream()
                .min(Comparator.comparing(channel -> rankOf(channel.peer())))
                .filter(lowest -> rankOf(lowest.peer()).compareTo(rank) < 0);
    }

    /** The channel to a node, or null. */
    PeerChannel get(NodeId id) {
        return byId.get(id);
    }

    /** A live view of all channels. */
    Collection<PeerChannel> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    int size() {
        return byId.size();
    }

    void add(PeerChannel channel) {
        int slot = slots.nextClearBit(0);
        slots.set(slot);
        channel.setSlot(slot);
        byId.put(channel.peer(), channel);
    }

    void remove(PeerChannel channel) {
        if (byId.remove(channel.peer(), channel)) {
            slots.clear(channel.slot());
        }
    }
}
