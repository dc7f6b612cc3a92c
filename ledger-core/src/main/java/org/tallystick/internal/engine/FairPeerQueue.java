package org.tallystick.internal.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;

/**
 * Messages of peers that wait to be read, one at a time. The peers take turns. When the room is full, the peer that has most
 * waiting loses its newest message; so a peer within an equal share of the room loses none. Safe for use by several threads.
 */
final class FairPeerQueue {
    /** What a message counts for beside its bytes, so that very many small ones are bounded too. */
    static final int OVERHEAD = 1_024;

    private record Message(long cost, Runnable reading) {}

    /** What waits of one peer, the oldest first. Never empty. */
    private static final class Line {
        final Deque<Message> messages = new ArrayDeque<>();
        long cost;
    }

    private final Executor thread;
    private final long maxOfPeer;
    private final long maxOfAll;
    private final Map<NodeId, Line> lines = new LinkedHashMap<>(); // guarded by this; the next to be read first
    private long costOfAll; // guarded by this
    private boolean isReading; // guarded by this

    /** With bounds in bytes. The executor gets the next task only when the one before has ended. */
    FairPeerQueue(Executor thread, long maxOfPeer, long maxOfAll) {
        this.thread = thread;
        this.maxOfPeer = maxOfPeer;
        this.maxOfAll = maxOfAll;
    }

    /** Has a message of a size in bytes read in its peer's turn, or drops it. */
    void add(NodeId peer, int bytes, Runnable reading) {
        if (enqueue(peer, new Message((long) bytes + OVERHEAD, reading))) {
            thread.execute(this::readNext);
        }
    }

    /** Returns whether the reading must be started. */
    private synchronized boolean enqueue(NodeId peer, Message message) {
        Line known = lines.get(peer);
        if ((known == null ? 0 : known.cost) + message.cost() > maxOfPeer) {
            return false;
        }
        Line line = lines.computeIfAbsent(peer, none -> new Line());
        line.messages.addLast(message);
        count(line, message.cost());
        while (costOfAll > maxOfAll) {
            shortenLongest();
        }
        boolean wasIdle = !isReading;
        isReading = true;
        return wasIdle;
    }

    /** Of equal lines the last gives way, so that what has waited is not pushed out by its like. */
    private void shortenLongest() {
        Map.Entry<NodeId, Line> longest = lines.entrySet().stream()
                .reduce((one, next) -> next.getValue().cost >= one.getValue().cost ? next : one)
                .orElseThrow();
        Line line = longest.getValue();
        count(line, -line.messages.removeLast().cost());
        if (line.messages.isEmpty()) {
            lines.remove(longest.getKey());
        }
    }

    private void count(Line line, long change) {
        line.cost += change;
        costOfAll += change;
    }

    /** Drops what waits of a peer. */
    synchronized void forget(NodeId peer) {
        Line line = lines.remove(peer);
        costOfAll -= line == null ? 0 : line.cost;
    }

    private void readNext() {
        try {
            takeNext().ifPresent(Runnable::run);
        } finally {
            if (goesOn()) {
                thread.execute(this::readNext);
            }
        }
    }

    private synchronized Optional<Runnable> takeNext() {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        NodeId peer = lines.keySet().iterator().next();
        Line line = lines.remove(peer);
        Message message = line.messages.removeFirst();
        count(line, -message.cost());
        if (!line.messages.isEmpty()) {
            lines.put(peer, line);
        }
        return Optional.of(message.reading());
    }

    private synchronized boolean goesOn() {
        isReading = !lines.isEmpty();
        return isReading;
    }
}
