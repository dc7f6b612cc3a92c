package org.tallystick.internal.node.engine;

import java.util.Comparator;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;
import org.tallystick.support.internal.FairQueue;
import org.tallystick.support.internal.FairQueue.KeyBacklog;

/**
 * Processes peer messages from a {@link FairQueue}, one at a time. On overflow, the newest message of the peer with the largest
 * backlog is dropped, so a peer within its fair share loses none. Thread-safe.
 */
final class FairPeerQueue {
    /** Fixed cost per message in addition to its size, which bounds the number of small messages. */
    static final int OVERHEAD = 1_024;

    private record Message(long cost, Runnable task) {}

    private static final Comparator<KeyBacklog> EVICTION_ORDER = Comparator.comparingLong(KeyBacklog::cost);

    private final Executor thread;
    private final long maxBytesPerPeer;
    private final long maxTotalBytes;
    private final FairQueue<NodeId, Message> messages = new FairQueue<>(Message::cost); // guarded by this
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
        if (messages.cost(peer) + message.cost() > maxBytesPerPeer) {
            return false;
        }
        messages.add(peer, message);
        messages.trim(maxTotalBytes, EVICTION_ORDER);
        boolean wasIdle = !isProcessing;
        isProcessing = true;
        return wasIdle;
    }

    /** Drops a peer's queued messages. */
    synchronized void removePeer(NodeId peer) {
        messages.truncate(peer, 0);
    }

    private void processNext() {
        try {
            Message message = takeNext();
            if (message != null) {
                message.task().run();
            }
        } finally {
            if (shouldContinue()) {
                thread.execute(this::processNext);
            }
        }
    }

    private synchronized Message takeNext() {
        return messages.poll();
    }

    private synchronized boolean shouldContinue() {
        isProcessing = !messages.isEmpty();
        return isProcessing;
    }
}
