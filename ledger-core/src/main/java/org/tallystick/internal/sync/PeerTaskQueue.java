package org.tallystick.internal.sync;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;

/**
 * Messages of peers that wait to be read on one thread, bounded for each peer and for all together. What exceeds that is
 * dropped, which is no worse than a message that was lost. Safe for use by several threads.
 */
public final class PeerTaskQueue {
    /** So that very many small messages are bounded too. */
    private static final int COST_OF_A_MESSAGE = 1_024;

    private final Executor thread;
    private final long mostOfAPeer;
    private final long mostOfAll;
    private final Map<NodeId, Long> waiting = new HashMap<>(); // guarded by itself; of those of whom something does
    private long all; // guarded by waiting
    private volatile long limitOfAPeer = Long.MAX_VALUE;

    /**
     * @param mostOfAPeer bytes; at least the largest message
     * @param mostOfAll bytes
     */
    PeerTaskQueue(Executor thread, long mostOfAPeer, long mostOfAll) {
        this.thread = thread;
        this.mostOfAPeer = mostOfAPeer;
        this.mostOfAll = mostOfAll;
    }

    /** Lowers the bytes of a peer, or raises them again; at least the largest message. */
    void limitBytesOfAPeer(long bytes) {
        limitOfAPeer = bytes;
    }

    /** Has a message read when its turn comes; false when it was dropped. */
    public boolean add(NodeId peer, int bytes, Runnable reading) {
        long cost = bytes + (long) COST_OF_A_MESSAGE;
        synchronized (waiting) {
            long own = waiting.getOrDefault(peer, 0L);
            if (own + cost > Math.min(mostOfAPeer, limitOfAPeer) || all + cost > mostOfAll) {
                return false;
            }
            waiting.put(peer, own + cost);
            all += cost;
        }
        thread.execute(() -> {
            try {
                reading.run();
            } finally {
                remove(peer, cost);
            }
        });
        return true;
    }

    private void remove(NodeId peer, long cost) {
        synchronized (waiting) {
            all -= cost;
            waiting.computeIfPresent(peer, (of, bytes) -> bytes > cost ? bytes - cost : null);
        }
    }
}
