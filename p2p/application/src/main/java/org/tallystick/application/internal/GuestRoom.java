package org.tallystick.application.internal;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;

/**
 * Bounds the workers of all callers who are not staff. Guests, regulars whom the application knows, and admitted accounts each have
 * seats that the others cannot take. No address, network or admitted account gets all seats of a sort. Safe for use by several threads.
 */
final class GuestRoom {
    private final OriginShares open;
    private final OriginShares kept;
    private final OriginShares admitted;

    GuestRoom(int open, int kept, int admitted) {
        this.open = new OriginShares(open);
        this.kept = new OriginShares(kept);
        this.admitted = new OriginShares(admitted);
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

    /**
     * Does the work of an account that the organisation has admitted. It cannot make more accounts, so its address does not count.
     *
     * @throws LedgerBusyException if there is no seat for the account
     */
    <T> T serveAdmitted(AccountId account, Supplier<T> work) {
        List<String> name = List.of(account.toString());
        if (!admitted.tryTake(name)) {
            throw new LedgerBusyException("too many requests of admitted accounts are under way");
        }
        return admitted.freeAfter(name, work);
    }
}
