package org.tallystick.application.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;

/** Bounds the workers that all keys of one person hold together, since each sign-in gives another key. Safe for use by several threads. */
final class PersonShares {
    private final int share;
    private final Map<Hash, Integer> running = new HashMap<>(); // guarded by this; only those that run something

    PersonShares(int share) {
        this.share = share;
    }

    /**
     * Does the work of a person.
     *
     * @throws LedgerBusyException if the person's share is taken
     */
    <T> T serve(Hash person, Supplier<T> work) {
        enter(person);
        try {
            return work.get();
        } finally {
            leave(person);
        }
    }

    private synchronized void enter(Hash person) {
        if (running.getOrDefault(person, 0) >= share) {
            throw new LedgerBusyException("this person has " + share + " requests under way");
        }
        running.merge(person, 1, Integer::sum);
    }

    private synchronized void leave(Hash person) {
        running.compute(person, (unused, count) -> count == 1 ? null : count - 1);
    }
}
