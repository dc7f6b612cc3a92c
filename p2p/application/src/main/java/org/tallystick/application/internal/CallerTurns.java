package org.tallystick.application.internal;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Lets work that needs much memory run in order of arrival: one piece for staff, and one for all other callers. So staff wait only for
 * staff. Each caller waits on a worker of its own share, which bounds both lines. Thread-safe.
 */
final class CallerTurns {
    private final Lock ofStaff = new ReentrantLock(/* fair= */ true);
    private final Lock ofOthers = new ReentrantLock(/* fair= */ true);

    /** @throws LedgerBusyException if the thread is interrupted before its turn */
    <T> T take(boolean isStaff, Supplier<T> work) {
        Lock turn = isStaff ? ofStaff : ofOthers;
        try {
            turn.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the call was interrupted before its turn");
        }
        try {
            return work.get();
        } finally {
            turn.unlock();
        }
    }
}
