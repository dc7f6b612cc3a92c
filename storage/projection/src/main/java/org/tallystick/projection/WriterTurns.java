package org.tallystick.projection;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets a few of the projections into one database write at a time, in the order in which they ask. So hundreds of tenants need
 * few connections, and a database that hangs holds few threads. Safe for use by several threads.
 */
final class WriterTurns {
    /** The most writers at a time. */
    static final int PLACES = 8;

    private final Set<Runnable> writing = new LinkedHashSet<>(); // guarded by this
    private final Set<Runnable> waiting = new LinkedHashSet<>(); // guarded by this

    /**
     * Asks for a turn, which lasts until {@link #leave}.
     *
     * @param writer stands for the writer, and is run when its turn begins; it must only hand work to another thread
     */
    void request(Runnable writer) {
        synchronized (this) {
            waiting.add(writer);
        }
        startNext();
    }

    /** Ends a writer's turn, or withdraws its request. Idempotent. */
    void leave(Runnable writer) {
        synchronized (this) {
            waiting.remove(writer);
            writing.remove(writer);
        }
        startNext();
    }

    /** Whether a writer waits for its turn. */
    synchronized boolean areWanted() {
        return !waiting.isEmpty();
    }

    private void startNext() {
        Runnable next;
        synchronized (this) {
            if (waiting.isEmpty() || writing.size() == PLACES) {
                return;
            }
            next = waiting.iterator().next();
            waiting.remove(next);
            writing.add(next);
        }
        next.run();
    }
}
