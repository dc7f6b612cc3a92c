package org.tallystick.spring;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.ChainCursor;

/** Offset store for event listeners. Safe for use by one thread per listener. */
interface ListenerPositions {
    /**
     * The position of one listener.
     *
     * @param handled the position after its last event, or its start position; its output depends on the blocks up to here
     * @param time the timestamp of that event's block
     * @param scanned a later position up to which there is no event for the listener, so that older blocks may be pruned
     */
    record Cursor(ChainCursor handled, Instant time, Optional<ChainCursor> scanned) {
        static Cursor startOf(long height) {
            return new Cursor(ChainCursor.startAt(height), Instant.EPOCH, Optional.empty());
        }
    }

    /** Loads a listener's cursor; a new listener starts at {@code first}. */
    Cursor load(String listener, Cursor first);

    /**
     * Atomically runs the work and advances the listener to {@code next}.
     *
     * @return false, with nothing done, if its last event is no longer that of {@code from}: another instance has moved it, or the
     *     database has been restored
     */
    boolean advance(String listener, Cursor from, Cursor next, Runnable work);

    /** Returns an object that identifies the calling thread's transaction; an inner transaction has a different one. */
    Optional<Object> transaction();

    /** Non-persistent positions for an in-memory ledger. */
    record InMemory(Map<String, Cursor> all) implements ListenerPositions {
        @Override
        public Cursor load(String listener, Cursor first) {
            return all.computeIfAbsent(listener, unused -> first);
        }

        @Override
        public boolean advance(String listener, Cursor from, Cursor next, Runnable work) {
            work.run();
            all.put(listener, next);
            return true;
        }

        @Override
        public Optional<Object> transaction() {
            return Optional.empty();
        }
    }
}
