package org.tallystick.application.internal;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Serialises memory-intensive work with two fair locks: one for staff and one for all other callers, so staff wait only for
 * staff. Each caller waits on a worker from its own share, which bounds both queues. Thread-safe.
 */
final class CallerLocks {
    private final Lock staffLock = new ReentrantLock(/* fair= */ true);
    private final Lock nonStaffLock = new ReentrantLock(/* fair= */ true);

    /** @throws LedgerBusyException if the thread is interrupted while waiting for the lock */
    <T> T withLock(boolean isStaff, Supplier<T> work) {
        Lock turn = isStaff ? staffLock : nonStaffLock;
        try {
            turn.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the call was interrupted while queued");
        }
        try {
            return work.get();
        } finally {
            turn.unlock();
        }
    }
}
