package org.tallystick.application.internal;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Bounds the workers of callers who are neither staff nor admitted. Regulars whom the application knows have seats that other guests
 * cannot take. No address or network gets all seats of a sort. Safe for use by several threads.
 */
final class GuestRoom {
    private final OriginShares open;
    private final OriginShares kept;

    GuestRoom(int open, int kept) {
        this.open = new OriginShares(open);
        this.kept = new OriginShares(kept);
    }

    /**
     * Does the work of a guest.
     *
     * @param isRegular whether the caller may take a kept seat; asked only when it gets no open one
     * @throws LedgerBusyException if there is no seat for the caller
     */
    <T> T serve(List<String> origin, BooleanSupplier isRegular, Supplier<T> work) {
        if (open.tryTake(origin)) {
            return open.freeAfter(origin, work);
        }
        if (isRegular.getAsBoolean() && kept.tryTake(origin)) {
            return kept.freeAfter(origin, work);
        }
        throw new LedgerBusyException("too many requests of guests are under way");
    }
}
