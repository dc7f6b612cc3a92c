package org.tallystick.application.internal;

import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;
import org.tallystick.support.CapacityPool;

/** Bulkhead that limits the workers used by all keys of one person, since each sign-in creates a new key. Thread-safe. */
final class PersonBulkhead {
    private final int maxPerPerson;
    private final CapacityPool<Hash> running; // guarded by this

    PersonBulkhead(int maxPerPerson) {
        this.maxPerPerson = maxPerPerson;
        this.running = CapacityPool.perOwner(maxPerPerson);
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
        if (!running.tryAcquire(person)) {
            throw new LedgerBusyException("this person has " + maxPerPerson + " requests in flight");
        }
    }

    private synchronized void release(Hash person) {
        running.release(person, 1);
    }
}
