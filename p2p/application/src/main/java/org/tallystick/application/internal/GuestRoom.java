package org.tallystick.application.internal;

import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Bounds the workers that guests hold together, since anybody can make more keys. Some seats are kept for regulars, whom the
 * application knows. Safe for use by several threads.
 */
final class GuestRoom {
    private final Semaphore open;
    private final Semaphore kept;

    GuestRoom(int open, int kept) {
        this.open = new Semaphore(open);
        this.kept = new Semaphore(kept);
    }

    /**
     * Does the work of a caller who is not staff. The two questions are asked only when the open seats are taken.
     *
     * @param isAdmitted whether the caller needs no seat
     * @param isRegular whether the caller may take a kept seat
     * @throws LedgerBusyException if there is no seat for the caller
     */
    <T> T serve(BooleanSupplier isAdmitted, BooleanSupplier isRegular, Supplier<T> work) {
        if (open.tryAcquire()) {
            return seated(open, work);
        }
        if (isAdmitted.getAsBoolean()) {
            return work.get();
        }
        if (isRegular.getAsBoolean() && kept.tryAcquire()) {
            return seated(kept, work);
        }
        throw new LedgerBusyException("too many requests of guests are under way");
    }

    private static <T> T seated(Semaphore seats, Supplier<T> work) {
        try {
            return work.get();
        } finally {
            seats.release();
        }
    }
}
