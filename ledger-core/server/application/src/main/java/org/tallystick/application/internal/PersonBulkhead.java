package org.tallystick.application.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;

/** Bulkhead that limits the workers used by all keys of one person, since each sign-in creates a new key. Thread-safe. */
final class PersonBulkhead {
    private final int maxPerPerson;
    private final Map<Hash, Integer> running = new HashMap<>(); // guarded by this; only persons with running requests

    PersonBulkhead(int maxPerPerson) {
        this.maxPerPerson = maxPerPerson;
    }

    /**
     * Runs a person's work.
     *
     * @throws LedgerBusyException if the person has reached the limit
     */
    <T> T serve(Hash person, Supplier<T> work) {
        acquire(person);
        try {
            return work.get();
        } finally {
            release(person);
        }
    }

    private synchronized void acquire(Hash person) {
        if (running.getOrDefault(person, 0) >= maxPerPerson) {
            throw new LedgerBusyException("this person has " + maxPerPerson + " requests in flight");
        }
        running.merge(person, 1, Integer::sum);
    }

    private synchronized void release(Hash person) {
        running.compute(person, (unused, count) -> count == 1 ? null : count - 1);
    }
}
