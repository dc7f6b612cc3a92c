package org.tallystick.attachments.internal;

import java.time.Instant;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Hash;

/**
 * Decides when an active erasure order may destroy a file. Ledger time activates an order, but the retention or cancellation
 * period must also have ended by the {@link CustodianClock}. Thread-safe.
 */
final class ErasureDeadlines {
    private final CustodianContext context;

    ErasureDeadlines(CustodianContext context) {
        this.context = context;
    }

    /** Returns the end of the period that the order relies on; {@link Instant#MIN} if it relies on none. */
    Instant deadline(ErasureOrder order, Hash commitment) {
        if (order.cause() == ErasureCause.RETENTION) {
            return context.registry().entry(commitment).map(Registration::until).orElse(order.dueAt());
        }
        return order.dueAt().isAfter(order.at()) ? order.dueAt() : Instant.MIN;
    }

    boolean isDue(ErasureOrder order, Hash commitment) {
        return !deadline(order, commitment).isAfter(context.clock().elapsed());
    }

    /** Whether the attachment has an active order that is due. */
    boolean isDue(Hash commitment) {
        return context.registry()
                .entry(commitment)
                .flatMap(Registration::erasure)
                .filter(number -> isDue(context.registry().orderNumbered(number), commitment))
                .isPresent();
    }

    /** Whether the last block's time has passed, and with it the deadline of every active order. */
    boolean areAllDue() {
        return !context.link().head().timestamp().isAfter(context.clock().elapsed());
    }
}
