package org.tallystick.p2p;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.NodeId;

/**
 * Bounds the sockets that a port has open to learned addresses, until they carry a channel. Each counts for the node that is at the
 * address, or has named it. A node gets no more than are still free, but always one. I/O thread only.
 */
final class DialShares {
    private static final int PLACES = 512;

    private final Map<DialTarget, NodeId> payers = new HashMap<>();
    private final Map<NodeId, Integer> held = new HashMap<>();

    /** Takes a place for an attempt, unless the node has its share. */
    boolean tryTake(DialTarget target, NodeId payer) {
        free(target);
        int own = held.getOrDefault(payer, 0);
        if (own > 0 && own >= PLACES - payers.size()) {
            return false;
        }
        payers.put(target, payer);
        held.put(payer, own + 1);
        return true;
    }

    /** The link of an attempt has a channel, or has ended. Does nothing if it had no place, or for null. */
    void free(DialTarget target) {
        NodeId payer = payers.remove(target);
        if (payer != null) {
            held.compute(payer, (unused, count) -> count == 1 ? null : count - 1);
        }
    }
}
