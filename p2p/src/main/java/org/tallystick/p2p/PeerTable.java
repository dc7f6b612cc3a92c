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
 * The connections that are up, at most one to a node. Each has a small number, its slot, by which others note in a bit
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
    private final Map<NodeId, Connection> byId = new ConcurrentHashMap<>();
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

    /** Takes a connection out for a node that is to be added, if that outranks it and there is no other place. */
    Optional<Connection> makePlaceFor(NodeId newcomer) {
        Optional<Connection> gone = size() >= places ? yieldingTo(rankOf(newcomer)) : Optional.empty();
        gone.ifPresent(this::remove);
        return gone;
    }

    /** Whether the ledger cannot do without a node. */
    boolean isEssential(NodeId id) {
        return essential.test(id);
    }

    private Rank rankOf(NodeId id) {
        if (essential.test(id)) {
            return Rank.ESSENTIAL;
        }
        return member.test(id) ? Rank.MEMBER : Rank.STRANGER;
    }

    /** A peer of the lowest rank, if that is below a given one. */
    private Optional<Connection> yieldingTo(Rank rank) {
        return byId.values().stream()
                .min(Comparator.comparing(connection -> rankOf(connection.peer())))
                .filter(lowest -> rankOf(lowest.peer()).compareTo(rank) < 0);
    }

    /** The connection to a node, or null. */
    Connection get(NodeId id) {
        return byId.get(id);
    }

    /** All of them, as they come and go. */
    Collection<Connection> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    int size() {
        return byId.size();
    }

    void add(Connection connection) {
        int slot = slots.nextClearBit(0);
        slots.set(slot);
        connection.setSlot(slot);
        byId.put(connection.peer(), connection);
    }

    void remove(Connection connection) {
        if (byId.remove(connection.peer(), connection)) {
            slots.clear(connection.slot());
        }
    }
}
