package org.tallystick.application.internal;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/** Exclusive locks on unique values. A filing acquires all its values atomically, which prevents deadlock. */
final class TermLocks {
    private static final int WAIT_MILLIS = 200;
    private static final int MAX_WAITS = 50;

    private final Set<String> locked = new HashSet<>(); // guarded by this

    /** Runs the work with the terms locked; throws {@link LedgerBusyException} after a timeout of ten seconds. */
    <T> T withLocks(Set<String> terms, Supplier<T> work) {
        acquire(terms);
        try {
            return work.get();
        } finally {
            release(terms);
        }
    }

    private synchronized void acquire(Set<String> terms) {
        try {
            for (int waits = 0; !Collections.disjoint(locked, terms); waits++) {
                if (waits == MAX_WAITS) {
                    throw new LedgerBusyException("another request is filing the same value");
                }
                wait(WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
        locked.addAll(terms);
    }

    private synchronized void release(Set<String> terms) {
        if (!terms.isEmpty()) {
            locked.removeAll(terms);
            notifyAll();
        }
    }
}
