package org.tallystick.internal.sync;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;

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

    /** One peer's queued messages, oldest first. */
    private static final class PeerQueue {
        final Deque<Message> messages = new ArrayDeque<>();
        long cost;
        int submittedTasks; // executor tasks, each of which consumes the oldest message
    }

    /**
     * Small messages fill the capacity cheaply, so a queue with more messages than submitted tasks is trimmed before a large
     * block.
     */
    private static final Comparator<PeerQueue> EVICTION_ORDER = Comparator.<PeerQueue, Boolean>comparing(
                    queue -> queue.messages.size() > MAX_TASKS_PER_PEER)
            .thenComparingLong(queue -> queue.cost);

    private final Executor thread;
    private final long maxBytesPerPeer;
    private final long maxTotalBytes;
    private final Map<NodeId, PeerQueue> queues = new LinkedHashMap<>(); // peers with a submitted task; guarded by this
    private long totalCost; // guarded by this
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

    /** Enqueues a message, or drops it. */
    public void add(NodeId peer, int bytes, Runnable task) {
        if (enqueue(peer, new Message(bytes + (long) MESSAGE_OVERHEAD, task))) {
            thread.execute(() -> readNext(peer));
        }
    }

    /** Drops a disconnected peer's messages that have no submitted task yet, so that it leaves no backlog. */
    public synchronized void disconnected(NodeId peer) {
        PeerQueue queue = queues.get(peer);
        while (queue != null && queue.messages.size() > queue.submittedTasks) {
            dropNewest(queue);
        }
    }

    /** Returns whether another task must be submitted for the peer. */
    private synchronized boolean enqueue(NodeId peer, Message message) {
        PeerQueue known = queues.get(peer);
        if ((known == null ? 0 : known.cost) + message.cost() > Math.min(maxBytesPerPeer, limitPerPeer)) {
            return false;
        }
        PeerQueue queue = queues.computeIfAbsent(peer, none -> new PeerQueue());
        queue.messages.addLast(message);
        count(queue, message.cost());
        while (totalCost > maxTotalBytes) {
            dropNewest(Collections.max(queues.values(), EVICTION_ORDER));
        }
        return reserveTask(peer, queue);
    }

    /** Counts another task if a message needs one and the limit allows it. Removes a queue without tasks. */
    private boolean reserveTask(NodeId peer, PeerQueue queue) {
        if (queue.submittedTasks < Math.min(MAX_TASKS_PER_PEER, queue.messages.size())) {
            queue.submittedTasks++;
            return true;
        }
        if (queue.submittedTasks == 0) {
            queues.remove(peer);
        }
        return false;
    }

    private void dropNewest(PeerQueue queue) {
        count(queue, -queue.messages.removeLast().cost());
    }

    private void count(PeerQueue queue, long change) {
        queue.cost += change;
        totalCost += change;
    }

    private void readNext(NodeId peer) {
        Message message;
        boolean hasMore;
        synchronized (this) {
            PeerQueue queue = queues.get(peer);
            message = queue.messages.pollFirst(); // null if it was dropped
            count(queue, message == null ? 0 : -message.cost());
            queue.submittedTasks--;
            hasMore = reserveTask(peer, queue);
        }
        if (hasMore) {
            thread.execute(() -> readNext(peer));
        }
        if (message != null) {
            message.task().run();
        }
    }
}
