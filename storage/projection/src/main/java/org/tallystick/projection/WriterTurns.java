package org.tallystick.projection;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a few of the projections into one database write at a time, in the order in which they ask. So hundreds of tenants need
 * few connections, and a database that hangs holds few threads. Safe for use by several threads.
 *
 * <p>Blocked writers cannot keep the places. A writer whose step is overdue must make way for those that wait, and writers whose
 * last turn has failed get only half of the places. A blocked step looks like the copying of a large state, so two overdue writers
 * may go on.
 */
final class WriterTurns {
    /** The most writers at a time. */
    static final int PLACES = 8;

    /** A writer whose last turn has failed waits while this many failed or overdue ones write. */
    static final int PLACES_AFTER_FAILURE = 4;

    /** The most overdue writers that need not make way. */
    static final int LONG_TURNS = 2;

    private final Set<Runnable> writing = new HashSet<>(); // guarded by this, as what follows
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private final Set<Runnable> troubled = new HashSet<>(); // those of both that have failed or are overdue
    private final Set<Runnable> inLongTurn = new HashSet<>();

    /**
     * Asks for a turn, which lasts until {@link #leave}.
     *
     * @param writer stands for the writer, and is run when its turn begins; it must only hand work to another thread
     * @param hasFailed whether its last turn has failed, or was broken off
     */
    void request(Runnable writer, boolean hasFailed) {
        synchronized (this) {
            waiting.add(writer);
            if (hasFailed) {
                troubled.add(writer);
            }
        }
        startNext();
    }

    /** Ends a writer's turn, or withdraws its request. Idempotent. */
    void leave(Runnable writer) {
        synchronized (this) {
            waiting.remove(writer);
            writing.remove(writer);
            troubled.remove(writer);
            inLongTurn.remove(writer);
        }
        startNext();
    }

    /** Whether a writer waits that could have the place of this one. */
    synchronized boolean isWanted(Runnable writer) {
        return troubled.contains(writer) ? !waiting.isEmpty() : next().isPresent();
    }

    /** Notes that a writer's step is overdue, and returns whether it must be broken off. May be repeated. */
    synchronized boolean mustMakeWay(Runnable overdue) {
        if (!writing.contains(overdue)) {
            return false;
        }
        troubled.add(overdue);
        if (inLongTurn.size() < LONG_TURNS) {
            inLongTurn.add(overdue);
        }
        return !inLongTurn.contains(overdue) && !waiting.isEmpty();
    }

    private Optional<Runnable> next() {
        boolean admitsFailed = writing.stream().filter(troubled::contains).count() < PLACES_AFTER_FAILURE;
        return waiting.stream()
                .filter(writer -> admitsFailed || !troubled.contains(writer))
                .findFirst();
    }

    private void startNext() {
        Optional<Runnable> next;
        synchronized (this) {
            next = writing.size() < PLACES ? next() : Optional.empty();
            next.ifPresent(waiting::remove);
            next.ifPresent(writing::add);
        }
        next.ifPresent(Runnable::run);
    }
}
