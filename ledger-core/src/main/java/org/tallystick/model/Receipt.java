package org.tallystick.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.support.Experimental;

/**
 * The receipt of an executed transaction. The block's header commits to all receipts, so its certificate proves them.
 *
 * @param transactionId the transaction
 * @param height the block it is in
 * @param index its position in that block, from 0
 * @param outcome how it ended
 * @param resourcesUsed resource units used, never negative
 * @param events the emitted events, in order, at most {@link #MAX_EVENTS}; empty unless it succeeded
 * @param calls the calls that contracts made to other contracts, in the order in which they began, at most {@link #MAX_CALLS}; empty
 *     unless it succeeded
 * @param salt {@link #SALT_SIZE} bytes derived from the signed transaction. With them no hash in a header or a proof lets a
 *     third party test a guess of what the transaction was
 * @param fee what it has paid, whatever its outcome; empty when it offered no fee
 */
public record Receipt(
        Hash transactionId,
        long height,
        int index,
        Outcome outcome,
        long resourcesUsed,
        List<ContractEvent> events,
        @Experimental List<NestedCall> calls,
        Bytes salt,
        @Experimental Optional<Fee.Paid> fee) {
    /** The maximum number of events per transaction. */
    public static final int MAX_EVENTS = 64;

    /** The maximum number of calls between contracts per transaction. */
    public static final int MAX_CALLS = 255;

    /** The size of a salt, in bytes. */
    public static final int SALT_SIZE = 16;

    @Experimental
    public Receipt {
        Objects.requireNonNull(transactionId, "transactionId");
        Objects.requireNonNull(outcome, "outcome");
        Objects.requireNonNull(fee, "fee");
        events = List.copyOf(events);
        calls = List.copyOf(calls);
        if (height < 0 || index < 0 || resourcesUsed < 0 || events.size() > MAX_EVENTS || calls.size() > MAX_CALLS) {
            throw new IllegalArgumentException("a receipt's numbers are out of bounds");
        }
        if (salt.size() != SALT_SIZE) {
            throw new IllegalArgumentException("a receipt's salt has " + SALT_SIZE + " bytes, not " + salt.size());
        }
        if (!(events.isEmpty() && calls.isEmpty()) && !(outcome instanceof Outcome.Succeeded)) {
            throw new IllegalArgumentException("a transaction that did not succeed has no events and no calls");
        }
        for (NestedCall call : calls) {
            if (call.eventCount() > events.size() - call.firstEvent()) {
                throw new IllegalArgumentException("a nested call refers to events that the receipt lacks");
            }
        }
    }

    /** The receipt of a transaction without a fee, in which no contract called another. */
    public Receipt(
            Hash transactionId,
            long height,
            int index,
            Outcome outcome,
            long resourcesUsed,
            List<ContractEvent> events,
            Bytes salt) {
        this(transactionId, height, index, outcome, resourcesUsed, events, List.of(), salt, Optional.empty());
    }

    /** Whether this transaction has run its call successfully. False for a {@linkplain Outcome.Repeated repeat}, which has no effect. */
    public boolean succeeded() {
        return outcome instanceof Outcome.Succeeded;
    }
}
