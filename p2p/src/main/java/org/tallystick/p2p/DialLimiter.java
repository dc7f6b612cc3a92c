package org.tallystick.p2p;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.NodeId;
import org.tallystick.support.CapacityPool;

/**
 * Limits a port's sockets to discovered addresses that carry no channel yet. Each is charged to the node that is at the address
 * or advertised it. A node gets no more slots than remain free, but always at least one. I/O thread only.
 */
final class DialLimiter {
    private static final int MAX_SLOTS = 512;

    private final Map<DialTarget, NodeId> owners = new HashMap<>();
    private final CapacityPool<NodeId> slots = CapacityPool.shared(MAX_SLOTS);

    /** Acquires a slot for an attempt, unless the node has reached its fair share. */
    boolean tryAcquire(DialTarget target, NodeId owner) {
        release(target);
        if (slots.heldBy(owner) > 0 && !slots.hasCapacityFor(owner)) {
            return false;
        }
        owners.put(target, owner);
        slots.acquire(owner, 1);
        return true;
    }

    /** Releases an attempt's slot once its link has a channel or is closed. Does nothing if it had no slot, or for null. */
    void release(DialTarget target) {
        NodeId owner = owners.remove(target);
        if (owner != null) {
            slots.release(owner, 1);
        }
    }
}
