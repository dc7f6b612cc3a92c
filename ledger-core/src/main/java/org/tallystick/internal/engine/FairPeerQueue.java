package org.tallystick.internal.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;

/**
 * Fair queue of peer messages, processed one at a time in round-robin order. On overflow, the newest message of the peer with
 * the largest backlog is dropped, so a peer within its fair share loses none. Thread-safe.
 */
final class FairPeerQueue {
    /** Fixed cost per message in addition to its size, which bounds the number of small messages. */
    static final int OVERHEAD = 1_024;

    private record Message(long cost, Runnable task) {}

    /** One peer's queued messages, oldest first. Never empty. */
    private static final class PeerQueue {
        final Deque<Message> messages = new ArrayDeque<>();
        long cost;
    }

    private final Executor thread;
    private final long maxBytesPerPeer;
    private final long maxTotalBytes;
    private final Map<NodeId, PeerQueue> queues = new LinkedHashMap<>(); // guarded by this; in service order
    private long totalCost; // guarded by this
    private boolean isProcessing; // guarded by this

    /** Creates a queue with limits in bytes. Each task is submitted to the executor only after the previous one has finished. */
    FairPeerQueue(Executor thread, long maxBytesPerPeer, long maxTotalBytes) {
        this.thread = thread;
        this.maxBytesPerPeer = maxBytesPerPeer;
        this.maxTotalBytes = maxTotalBytes;
    }

    /** Enqueues a message of the given size in bytes, or drops it. */
    void add(NodeId peer, int bytes, Runnable task) {
        if (enqueue(peer, new Message((long) bytes + OVERHEAD, task))) {
            thread.execute(this::processNext);
        }
    }

    /** Returns whether processing must be started. */
    private synchronized boolean enqueue(NodeId peer, Message message) {
        PeerQueue known = queues.get(peer);
        if ((known == null ? 0 : known.cost) + message.cost() > maxBytesPerPeer) {
            return false;
        }
        PeerQueue queue = queues.computeIfAbsent(peer, none -> new PeerQueue());
        queue.messages.addLast(message);
        count(queue, message.cost());
        while (totalCost > maxTotalBytes) {
            shortenLongest();
        }
        boolean wasIdle = !isProcessing;
        isProcessing = true;
        return wasIdle;
    }

    /** On a tie the last queue is trimmed, so a new message cannot displace an equivalent older one. */
    private void shortenLongest() {
        Map.Entry<NodeId, PeerQueue> longest = queues.entrySet().stream()
                .reduce((one, next) -> next.getValue().cost >= one.getValue().cost ? next : one)
                .orElseThrow();
        PeerQueue queue = longest.getValue();
        count(queue, -queue.messages.removeLast().cost());
        if (queue.messages.isEmpty()) {
            queues.remove(longest.getKey());
        }
    }

    private void count(PeerQueue queue, long change) {
        queue.cost += change;
        totalCost += change;
    }

    /** Drops a peer's queued messages. */
    synchronized void removePeer(NodeId peer) {
        PeerQueue queue = queues.remove(peer);
        totalCost -= queue == null ? 0 : queue.cost;
    }

    private void processNext() {
        try {
            takeNext().ifPresent(Runnable::run);
        } finally {
            if (shouldContinue()) {
                thread.execute(this::processNext);
            }
        }
    }

    private synchronized Optional<Runnable> takeNext() {
        if (queues.isEmpty()) {
            return Optional.empty();
        }
        NodeId peer = queues.keySet().iterator().next();
        PeerQueue queue = queues.remove(peer);
        Message message = queue.messages.removeFirst();
        count(queue, -message.cost());
        if (!queue.messages.isEmpty()) {
            queues.put(peer, queue);
        }
        return Optional.of(message.task());
    }

    private synchronized boolean shouldContinue() {
        isProcessing = !queues.isEmpty();
        return isProcessing;
    }
}
