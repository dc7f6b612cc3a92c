package org.tallystick.p2p;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.NodeId;

/**
 * Limits a port's sockets to discovered addresses that carry no channel yet. Each is charged to the node that is at the address
 * or advertised it. A node gets no more slots than remain free, but always at least one. I/O thread only.
 */
final class DialLimiter {
    private static final int MAX_SLOTS = 512;

    private final Map<DialTarget, NodeId> owners = new HashMap<>();
    private final Map<NodeId, Integer> held = new HashMap<>();

    /** Acquires a slot for an attempt, unless the node has reached its fair share. */
    boolean tryAcquire(DialTarget target, NodeId owner) {
        release(target);
        int own = held.getOrDefault(owner, 0);
        if (own > 0 && own >= MAX_SLOTS - owners.size()) {
            return false;
        }
        owners.put(target, owner);
        held.put(owner, own + 1);
        return true;
    }

    /** Releases an attempt's slot once its link has a channel or is closed. Does nothing if it had no slot, or for null. */
    void release(DialTarget target) {
        NodeId owner = owners.remove(target);
        if (owner != null) {
            held.compute(owner, (unused, count) -> count == 1 ? null : count - 1);
        }
    }
}
