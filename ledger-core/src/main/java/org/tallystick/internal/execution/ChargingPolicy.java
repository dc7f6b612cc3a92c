package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * Strategy that decides what the transactions of one block cost, and who pays. It is part of consensus: all nodes of a ledger
 * use the same policy, which the genesis determines.
 *
 * <p>{@link Execution} {@linkplain #check checks} each transaction, and calls the methods of its {@link Charge} in the order of
 * their declaration. An instance serves one block, on the thread that executes it.
 */
public interface ChargingPolicy {
    /** Creates the policy of a block. */
    interface Factory {
        ChargingPolicy forBlock(PendingBlock block);
    }

    /** Checks whether a transaction can be paid for at this position in the block. Changes no state. */
    Charge check(EncodedTransaction transaction);

    /** Writes the totals of the block, after its last transaction. */
    default void endBlock() {}

    /** The charge for one transaction. It is never settled if the transaction turns out to be invalid. */
    interface Charge {
        /** Costs nothing. */
        Charge NONE = new Charge() {};

        /** Returns the reason why the transaction cannot be included; empty if it can. */
        default Optional<Violation> violation() {
            return Optional.empty();
        }

        /** Sets the maximum cost aside in the call's own state, so that the call cannot spend it. */
        default void reserve(StateOverlay callState) {}

        /** Returns the outcome that replaces a success if the payer cannot afford the call's changes; otherwise empty. */
        default Optional<Outcome> review(StateOverlay callState) {
            return Optional.empty();
        }

        /**
         * Charges the actual cost to the block's state, which contains the call's changes only if it has succeeded.
         *
         * @param blockUnits the resource units that count towards the block's limit
         * @param writtenBytes the size of the call's changes; 0 unless it has succeeded
         * @return the receipt, with the payment if there is one
         */
        default Receipt settle(Receipt receipt, long blockUnits, long writtenBytes) {
            return receipt;
        }
    }

    /** The charge for a transaction that cannot be paid for. */
    record Denied(Violation reason) implements Charge {
        @Override
        public Optional<Violation> violation() {
            return Optional.of(reason);
        }
    }
}
