package org.tallystick.internal.client;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.tallystick.internal.client.AccountLanes.Slot;

/**
 * The lanes of one account that transactions may hold which the application submits itself, or never. The other lanes stay
 * available to ordinary calls.
 *
 * <p>A request beyond the share waits while those transactions are being submitted. It is refused once the share has been idle
 * for a whole round, in which {@link AccountLanes} reads their lanes, since they may have been submitted elsewhere. Not
 * thread-safe.
 */
final class SigningShare {
    /** One lane in this many is kept for ordinary calls. */
    private static final int RESERVED_DIVISOR = 8;

    private final Set<Slot> admitted = new HashSet<>();
    private final Deque<Slot> waiting = new ArrayDeque<>();
    private int idleRounds;

    /** Returns the size of the share. An account with a single lane cannot keep one. */
    static int capacity(int lanes) {
        return Math.max(1, lanes - Math.max(1, lanes / RESERVED_DIVISOR));
    }

    Deque<Slot> waiting() {
        return waiting;
    }

    /** Moves as many requests as fit to the queue of the calls that wait for a lane. */
    void admit(int lanes, Deque<Slot> calls) {
        while (!waiting.isEmpty() && admitted.size() < capacity(lanes)) {
            admitted.add(waiting.element());
            calls.add(waiting.remove());
        }
    }

    void release(Slot slot) {
        if (!admitted.isEmpty() && admitted.remove(slot)) {
            idleRounds = 0;
        }
    }

    /** Removes the requests that have ended, and adds those of them that were waiting here to {@code ended}. */
    void removeIf(Predicate<Slot> hasEnded, Collection<Slot> ended) {
        waiting.removeIf(slot -> hasEnded.test(slot) && ended.add(slot));
        if (admitted.removeIf(hasEnded)) {
            idleRounds = 0;
        }
    }

    /** Counts a round, and moves the waiting requests to {@code refused} if the share is exhausted. */
    void onRound(Collection<Slot> refused) {
        boolean isIdle = !waiting.isEmpty() && admitted.stream().allMatch(Slot::isIdle);
        idleRounds = isIdle ? idleRounds + 1 : 0;
        if (isExhausted()) {
            refused.addAll(waiting);
            waiting.clear();
        }
    }

    boolean isExhausted() {
        return idleRounds > 1;
    }

    int size() {
        return admitted.size();
    }
}
