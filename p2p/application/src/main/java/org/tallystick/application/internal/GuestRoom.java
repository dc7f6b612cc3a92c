package org.tallystick.application.internal;

import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/** Bounds the workers that guests hold together, since anybody can make more keys. Safe for use by several threads. */
final class GuestRoom {
    private final Semaphore seats;

    GuestRoom(int size) {
        this.seats = new Semaphore(size);
    }

    /**
     * Does the work of a caller who is not staff.
     *
     * @param isAdmitted whether the caller may work although the room is full; asked only then
     * @throws LedgerBusyException if the room is full, and the caller is a guest
     */
    <T> T serve(BooleanSupplier isAdmitted, Supplier<T> work) {
        if (seats.tryAcquire()) {
            try {
                return work.get();
            } finally {
                seats.release();
            }
        }
        if (!isAdmitted.getAsBoolean()) {
            throw new LedgerBusyException("too many requests of guests are under way");
        }
        return work.get();
    }
}
