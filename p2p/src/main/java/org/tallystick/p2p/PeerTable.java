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
 * The channels of a ledger that are up, at most one to a node. Each has a small number, its slot, by which others note in a bit
 * set what they know of it. Changed on the I/O thread, read by any.
 */
final class PeerTable {
    /** When all places are in use, a node takes that of a peer with a lower rank. */
    private enum Rank {
        STRANGER,
        MEMBER,
        ESSENTIAL
    }

    private final int places;
    private final Predicate<NodeId> essential;
    private final Predicate<NodeId> member;
    private final Map<NodeId, PeerChannel> byId = new ConcurrentHashMap<>();
    private final BitSet slots = new BitSet();

    /**
     * An empty table.
     *
     * @param places how many connections there may be
     * @param essential whose node takes another's place if there is none
     * @param member whose node takes a stranger's place if there is none
     */
    PeerTable(int places, Predicate<NodeId> essential, Predicate<NodeId> member) {
        this.places = places;
        this.member = member;
        this.essential = essential;
    }

    /** Whether a node that is not connected can be. */
    boolean hasPlaceFor(NodeId id) {
        return size() < places || yieldingTo(rankOf(id)).isPresent();
    }

    /** Whether a peer is connected that would have to make room for an essential node. */
    boolean hasDispensable() {
        return yieldingTo(Rank.ESSENTIAL).isPresent();
    }

    /** Takes a channel out for a node that is to be added, if that outranks it and there is no other place. */
    Optional<PeerChannel> makePlaceFor(NodeId newcomer) {
        Optional<PeerChannel> gone = size() >= places ? yieldingTo(rankOf(newcomer)) : Optional.empty();
        gone.ifPresent(this::remove);
        return gone;
    }

    /** Whether the ledger cannot do without a node. */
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
        return member.test(id) ? Rank.MEMBER : Rank.STRANGER;
    }

    /** A peer of the lowest rank, if that is below a given one. */
    private Optional<PeerChannel> yieldingTo(Rank rank) {
        return byId.values().stream()
                .min(Comparator.comparing(channel -> rankOf(channel.peer())))
                .filter(lowest -> rankOf(lowest.peer()).compareTo(rank) < 0);
    }

    /** The channel to a node, or null. */
    PeerChannel get(NodeId id) {
        return byId.get(id);
    }

    /** All of them, as they come and go. */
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
