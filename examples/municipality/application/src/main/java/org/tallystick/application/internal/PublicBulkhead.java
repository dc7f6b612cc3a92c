package org.tallystick.application.internal;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Bulkhead for callers that are neither staff nor admitted. Callers known to the application have an additional, reserved pool
 * of worker slots. No address or network can take all slots of a pool. Thread-safe.
 */
final class PublicBulkhead {
    private final OriginPermits open;
    private final OriginPermits reserved;

    PublicBulkhead(int open, int reserved) {
        this.open = new OriginPermits(open);
        this.reserved = new OriginPermits(reserved);
    }

    /**
     * Runs the work in a slot.
     *
     * @param isKnownCaller whether the caller may use a reserved slot; evaluated only if no public slot is available
     * @throws LedgerBusyException if no slot is available to the caller
     */
    <T> T serve(List<String> origin, BooleanSupplier isKnownCaller, Supplier<T> work) {
        if (open.tryAcquire(origin)) {
            return open.runAndRelease(origin, work);
        }
        if (isKnownCaller.getAsBoolean() && reserved.tryAcquire(origin)) {
            return reserved.runAndRelease(origin, work);
        }
        throw new LedgerBusyException("too many concurrent requests from non-members");
    }
}
