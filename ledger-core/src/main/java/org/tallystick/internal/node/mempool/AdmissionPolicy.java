package org.tallystick.internal.node.mempool;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.Payer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.ChargingPolicy;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Transaction;

/**
 * Strategy that applies a ledger's way of charging to its {@link Mempool}: which transactions may wait, in which order, and
 * which must leave after a block. It anticipates the {@link ChargingPolicy}, but is node policy and not part of consensus.
 *
 * <p>Every method is called under the mempool's lock. The checks before signature verification are an {@link AdmissionFilter}.
 */
public interface AdmissionPolicy {
    /** Creates the policy of a mempool. */
    interface Factory {
        AdmissionPolicy create(MempoolLimits limits, PayerResolver payers, MempoolFairShares shares);
    }

    /** Returns whether a transaction may replace the pending one that has its lane and sequence number. */
    default boolean mayReplace(Transaction body, MempoolEntry pending) {
        return false;
    }

    /** Decides on a transaction that has passed the account rules. Must not change the mempool, since it may be a dry run. */
    Verdict check(Offer offer);

    /**
     * Returns the transactions for a block; see {@link Mempool#candidates}.
     *
     * @param inFairOrder returns them in round-robin order, up to the given number for each payer
     */
    default List<List<EncodedTransaction>> order(IntFunction<List<List<EncodedTransaction>>> inFairOrder, int max) {
        return inFairOrder.apply(max);
    }

    /** Returns how many ready transactions would be ordered before a new one, given that number in round-robin order. */
    default int ahead(Transaction body, int inFairOrder) {
        return inFairOrder;
    }

    /** Records that a transaction's signatures were verified, but it will not become final from this mempool. */
    default void onWastedVerification(Transaction body) {}

    /** Returns the pending transactions that can no longer be paid for; empty if all can. */
    default Optional<Eviction> afterBlocks(ChainUpdate update) {
        return Optional.empty();
    }

    /**
     * A transaction on its way into the mempool.
     *
     * @param lane its lane, which is not yet part of the mempool if it is empty
     * @param replaced the pending transaction with the same sequence number
     * @param isLocal whether it comes from this node's application or clients
     * @param state the last final state
     * @param now the ledger time, in milliseconds
     */
    record Offer(
            EncodedTransaction transaction,
            PendingLane lane,
            Optional<MempoolEntry> replaced,
            boolean isLocal,
            StateReads state,
            long now,
            long monotonicMillis) {
        public Transaction body() {
            return transaction.transaction().body();
        }

        /** Returns whether it would wait behind a sequence gap. */
        public boolean isParked() {
            return body().sequence() > lane.readyEnd();
        }
    }

    /** The decision on an offer. */
    sealed interface Verdict {
        /** The transaction may not enter. */
        record Rejected(Rejection rejection) implements Verdict {
            public Rejected(Reason reason, String message) {
                this(new Rejection(reason, message));
            }
        }

        /**
         * The transaction may enter.
         *
         * @param displaced the transactions that must leave first, including the one that it replaces
         * @param reserve called with the new entry, before that joins its lane
         */
        record Accepted(
                Offer offer, Payer payer, List<Displaced> displaced, Function<MempoolEntry, Reservation> reserve)
                implements Verdict {
            /** Accepts a transaction that displaces and reserves nothing. */
            public Accepted(Offer offer, Payer payer) {
                this(offer, payer, List.of(), entry -> Reservation.NONE);
            }
        }
    }

    /** A pending transaction that gives way to a new one, and the reason for its sender. */
    record Displaced(MempoolEntry entry, String reason) {}

    /** What a policy holds for one transaction while it is pending. */
    interface Reservation {
        /** Holds nothing. */
        Reservation NONE = new Reservation() {};

        /** The gap before the transaction has closed, or a new one has opened. */
        default void setReady(boolean isReady) {}

        /** The transaction has become final. It is released next. */
        default void settle() {}

        /** The transaction has left the mempool, for any reason. */
        default void release() {}
    }

    /**
     * The effect of new final blocks, or of a snapshot.
     *
     * @param included their transactions; empty after a snapshot
     * @param changed whether a state key may have changed
     * @param now the ledger time, in milliseconds
     */
    record ChainUpdate(
            List<EncodedTransaction> included,
            Predicate<HashedKey> changed,
            StateReads state,
            long now,
            long monotonicMillis) {}

    /** Selects pending transactions to drop. They may become valid again. */
    record Eviction(String reason, Predicate<MempoolEntry> evicts) {}
}
