package org.tallystick.application.internal;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Bounds the workers that guests hold together, since anybody can make more keys. Some seats are kept for regulars, whom the
 * application knows. No address or network gets all seats of either sort. Safe for use by several threads.
 */
final class GuestRoom {
    private final OriginShares open;
    private final OriginShares kept;
    private final Semaphore all;

    /** @param all bounds the guests together with the admitted accounts, which need no seat; further workers are for staff */
    GuestRoom(int open, int kept, int all) {
        this.all = new Semaphore(all);
        this.open = new OriginShares(open);
        this.kept = new OriginShares(kept);
    }

    /**
     * Does the work of a caller who is not staff. The two questions are asked only when it gets no open seat.
     *
     * @param isAdmitted whether the caller needs no seat
     * @param isRegular whether the caller may take a kept seat
     * @throws LedgerBusyException if there is no seat for the caller
     */
    <T> T serve(List<String> origin, BooleanSupplier isAdmitted, BooleanSupplier isRegular, Supplier<T> work) {
        if (!all.tryAcquire()) {
            throw new LedgerBusyException("the workers that are left are for staff");
        }
        try {
            return seat(origin, isAdmitted, isRegular, work);
        } finally {
            all.release();
        }
    }

    private <T> T seat(List<String> origin, BooleanSupplier isAdmitted, BooleanSupplier isRegular, Supplier<T> work) {
        if (open.tryTake(origin)) {
            return open.freeAfter(origin, work);
        }
        if (isAdmitted.getAsBoolean()) {
            return work.get();
        }
        if (isRegular.getAsBoolean() && kept.tryTake(origin)) {
            return kept.freeAfter(origin, work);
        }
        throw new LedgerBusyException("too many requests of guests are under way");
    }
}
