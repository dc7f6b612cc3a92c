package org.tallystick.application.internal;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/** Lets one filing at a time use a unique value. A filing takes all its values at once, so none waits for another in a circle. */
final class TermLocks {
    private static final int WAIT_MILLIS = 200;
    private static final int MAX_WAITS = 50;

    private final Set<String> taken = new HashSet<>(); // guarded by this

    /** Runs some work while it has the terms; throws {@link LedgerBusyException} after ten seconds without them. */
    <T> T holding(Set<String> terms, Supplier<T> work) {
        take(terms);
        try {
            return work.get();
        } finally {
            release(terms);
        }
    }

    private synchronized void take(Set<String> terms) {
        try {
            for (int waits = 0; !Collections.disjoint(taken, terms); waits++) {
                if (waits == MAX_WAITS) {
                    throw new LedgerBusyException("another request is filing the same value");
                }
                wait(WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
        taken.addAll(terms);
    }

    private synchronized void release(Set<String> terms) {
        if (!terms.isEmpty()) {
            taken.removeAll(terms);
            notifyAll();
        }
    }
}
