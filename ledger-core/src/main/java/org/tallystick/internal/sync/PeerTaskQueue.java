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
 * Messages of peers that wait to be read on one thread. Only a few of each peer stand in that thread's queue, so a flood holds up
 * neither other peers nor the thread's other tasks. When the room is full, the peer that has most waiting loses its newest message,
 * which is no worse than a message that was lost. Safe for use by several threads.
 *
 * <p>A peer's messages are read in order.
 */
public final class PeerTaskQueue {
    /** How many messages of a peer stand in the thread's queue at most. An honest peer seldom has more waiting. */
    static final int MAX_TURNS = 8;

    /** So that very many small messages are bounded too. */
    private static final int COST_OF_A_MESSAGE = 1_024;

    private record Message(long cost, Runnable reading) {}

    /** What waits of one peer, the oldest first. */
    private static final class Line {
        final Deque<Message> messages = new ArrayDeque<>();
        long cost;
        int turns; // tasks on the thread, each of which reads the oldest message
    }

    /** Small messages fill the room cheaply, so a line that is longer than its turns gives way before a large block. */
    private static final Comparator<Line> GREED = Comparator.<Line, Boolean>comparing(
                    line -> line.messages.size() > MAX_TURNS)
            .thenComparingLong(line -> line.cost);

    private final Executor thread;
    private final long mostOfAPeer;
    private final long mostOfAll;
    private final Map<NodeId, Line> lines = new LinkedHashMap<>(); // those with a turn; guarded by this
    private long costOfAll; // guarded by this
    private volatile long limitOfAPeer = Long.MAX_VALUE;

    /**
     * An empty queue.
     *
     * @param mostOfAPeer bytes; at least the largest message
     * @param mostOfAll bytes
     */
    public PeerTaskQueue(Executor thread, long mostOfAPeer, long mostOfAll) {
        this.thread = thread;
        this.mostOfAPeer = mostOfAPeer;
        this.mostOfAll = mostOfAll;
    }

    /** Lowers the bytes of a peer, or raises them again; at least the largest message. */
    public void limitBytesOfAPeer(long bytes) {
        limitOfAPeer = bytes;
    }

    /** Has a message read when its turn comes, or drops it. */
    public void add(NodeId peer, int bytes, Runnable reading) {
        if (enqueue(peer, new Message(bytes + (long) COST_OF_A_MESSAGE, reading))) {
            thread.execute(() -> readNext(peer));
        }
    }

    /** Drops the messages of a peer that have no turn yet, so that peers which have gone leave no backlog. */
    public synchronized void disconnected(NodeId peer) {
        Line line = lines.get(peer);
        while (line != null && line.messages.size() > line.turns) {
            dropNewest(line);
        }
    }

    /** Returns whether the peer gets another turn. */
    private synchronized boolean enqueue(NodeId peer, Message message) {
        Line known = lines.get(peer);
        if ((known == null ? 0 : known.cost) + message.cost() > Math.min(mostOfAPeer, limitOfAPeer)) {
            return false;
        }
        Line line = lines.computeIfAbsent(peer, none -> new Line());
        line.messages.addLast(message);
        count(line, message.cost());
        while (costOfAll > mostOfAll) {
            dropNewest(Collections.max(lines.values(), GREED));
        }
        return addTurn(peer, line);
    }

    /** Counts another turn if a message needs one and may have it. Forgets a line that has none. */
    private boolean addTurn(NodeId peer, Line line) {
        if (line.turns < Math.min(MAX_TURNS, line.messages.size())) {
            line.turns++;
            return true;
        }
        if (line.turns == 0) {
            lines.remove(peer);
        }
        return false;
    }

    private void dropNewest(Line line) {
        count(line, -line.messages.removeLast().cost());
    }

    private void count(Line line, long change) {
        line.cost += change;
        costOfAll += change;
    }

    private void readNext(NodeId peer) {
        Message message;
        boolean hasMore;
        synchronized (this) {
            Line line = lines.get(peer);
            message = line.messages.pollFirst(); // null if it has given way
            count(line, message == null ? 0 : -message.cost());
            line.turns--;
            hasMore = addTurn(peer, line);
        }
        if (hasMore) {
            thread.execute(() -> readNext(peer));
        }
        if (message != null) {
            message.reading().run();
        }
    }
}
