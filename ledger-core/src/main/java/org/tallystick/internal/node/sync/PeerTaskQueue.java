package org.tallystick.internal.node.sync;

import java.util.Comparator;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;
import org.tallystick.support.CapacityPool;
import org.tallystick.support.internal.FairQueue;
import org.tallystick.support.internal.FairQueue.KeyBacklog;

/**
 * Fair queue of peer messages for a single thread. Only a few messages per peer are submitted to that thread at a time, so a
 * flood delays neither other peers nor the thread's other tasks. On overflow, the newest message of the peer with the largest
 * backlog is dropped, which is equivalent to message loss. Thread-safe.
 *
 * <p>A peer's messages are read in order.
 */
public final class PeerTaskQueue {
    /** Maximum number of a peer's messages submitted to the thread. An honest peer rarely has more queued. */
    static final int MAX_TASKS_PER_PEER = 8;

    /** Fixed cost per message, which bounds the number of small messages. */
    private static final int MESSAGE_OVERHEAD = 1_024;

    private record Message(long cost, Runnable task) {}

    /**
     * Small messages fill the capacity cheaply, so a queue with more messages than submitted tasks is trimmed before a large
     * block.
     */
    private static final Comparator<KeyBacklog> EVICTION_ORDER = (first, second) -> {
        int byLength = Boolean.compare(first.size() > MAX_TASKS_PER_PEER, second.size() > MAX_TASKS_PER_PEER);
        return byLength != 0 ? byLength : Long.compare(first.cost(), second.cost());
    };

    private final Executor thread;
    private final long maxBytesPerPeer;
    private final long maxTotalBytes;
    private long heapBytesPerPeer = Long.MAX_VALUE; // guarded by this
    private long heapTotalBytes = Long.MAX_VALUE; // guarded by this
    private final FairQueue<NodeId, Message> messages = new FairQueue<>(Message::cost); // guarded by this

    /** Executor tasks, each of which consumes its peer's oldest message. Guarded by this. */
    private final CapacityPool<NodeId> submittedTasks = CapacityPool.perOwner(MAX_TASKS_PER_PEER);

    private volatile long limitPerPeer = Long.MAX_VALUE;

    /**
     * An empty queue.
     *
     * @param maxBytesPerPeer bytes; at least the largest message
     * @param maxTotalBytes bytes
     */
    public PeerTaskQueue(Executor thread, long maxBytesPerPeer, long maxTotalBytes) {
        this.thread = thread;
        this.maxBytesPerPeer = maxBytesPerPeer;
        this.maxTotalBytes = maxTotalBytes;
    }

    /** Sets the per-peer byte limit, which must be at least the largest message size. */
    public void limitBytesPerPeer(long bytes) {
        limitPerPeer = bytes;
    }

    /** Lowers the limits to a share of the heap, in bytes. The total must be at least the limit per peer. */
    public synchronized void limitToHeap(long bytesPerPeer, long totalBytes) {
        heapBytesPerPeer = bytesPerPeer;
        heapTotalBytes = totalBytes;
    }

    /** Enqueues a message, or drops it. */
    public void add(NodeId peer, int bytes, Runnable task) {
        if (enqueue(peer, new Message(bytes + (long) MESSAGE_OVERHEAD, task))) {
            thread.execute(() -> readNext(peer));
        }
    }

    /** Drops a disconnected peer's messages that have no submitted task yet, so that it leaves no backlog. */
    public synchronized void disconnected(NodeId peer) {
        messages.truncate(peer, (int) submittedTasks.heldBy(peer));
    }

    /** Returns whether another task must be submitted for the peer. */
    private synchronized boolean enqueue(NodeId peer, Message message) {
        long allowed = Math.min(maxBytesPerPeer, Math.min(heapBytesPerPeer, limitPerPeer));
        if (messages.cost(peer) + message.cost() > allowed) {
            return false;
        }
        messages.add(peer, message);
        messages.trim(Math.min(maxTotalBytes, heapTotalBytes), EVICTION_ORDER);
        return reserveTask(peer);
    }

    /** Counts another task if a message needs one and the limit allows it. */
    private boolean reserveTask(NodeId peer) {
        return submittedTasks.heldBy(peer) < messages.size(peer) && submittedTasks.tryAcquire(peer);
    }

    private void readNext(NodeId peer) {
        Message message;
        boolean hasMore;
        synchronized (this) {
            message = messages.poll(peer); // null if it was dropped
            submittedTasks.release(peer, 1);
            hasMore = reserveTask(peer);
        }
        if (hasMore) {
            thread.execute(() -> readNext(peer));
        }
        if (message != null) {
            message.task().run();
        }
    }
}
