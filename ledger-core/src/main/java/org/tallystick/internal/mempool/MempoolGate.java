package org.tallystick.internal.mempool;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.Bill;
import org.tallystick.internal.execution.FeeRules;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.execution.Payers;
import org.tallystick.internal.mempool.MempoolShares.Held;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Decides what the mempool takes and keeps, and what must leave for it. Changes nothing that is held. Guarded by the
 * mempool.
 *
 * @param leftOut why this node cannot execute some transactions, by id
 */
record MempoolGate(
        MempoolLimits limits,
        AccountValidator rules,
        Payers payers,
        MempoolShares shares,
        FeeMarket market,
        Map<Hash, String> leftOut) {
    /**
     * Either a rejection, or where a transaction goes; the other parts are null.
     *
     * @param prices null for a transaction without a fee
     * @param replaced the one with its lane and sequence number, or null
     */
    record Verdict(
            Rejection rejection, PendingLane lane, Payer payer, Prices prices, Held replaced, List<Held> evicted) {
        static Verdict rejected(Rejection rejection) {
            return new Verdict(rejection, null, null, null, null, List.of());
        }

        static Verdict rejected(Reason reason, String message) {
            return rejected(new Rejection(reason, message));
        }

        Verdict evicting(List<Held> victims) {
            return new Verdict(null, lane, payer, prices, replaced, victims);
        }
    }

    /**
     * @param known the transaction's lane; null if nothing of it is held
     * @param isOwn whether it comes from this node's application or clients
     */
    Verdict judge(
            EncodedTransaction transaction,
            PendingLane known,
            boolean isOwn,
            StateReads state,
            int organisations,
            long now,
            long steady) {
        Transaction body = transaction.transaction().body();
        Optional<Violation> violation = rules.check(transaction.transaction(), state, now);
        long expected = body.sequence();
        if (violation.isPresent()) {
            if (!(violation.get() instanceof Violation.SequenceGap gap)
                    || body.sequence() - gap.expected() > limits.maxAhead()) {
                return Verdict.rejected(
                        reasonOf(violation.get()), violation.get().message());
            }
            expected = gap.expected();
        }
        if (leftOut.containsKey(transaction.id())) {
            return Verdict.rejected(Reason.BAD_CALL, leftOut.get(transaction.id()));
        }
        PendingLane lane = known == null ? new PendingLane(expected) : known;
        Held rival = known == null ? null : lane.held.get(body.sequence());
        if (rival != null && !FeeMarket.outbids(body, rival)) {
            return Verdict.rejected(
                    Reason.SEQUENCE_TAKEN,
                    "another transaction with sequence " + body.sequence() + " of lane " + body.lane() + " is pending");
        }
        Bill bill = payers.bill(body, transaction.size(), state, now);
        Optional<Rejection> noRoom =
                shares.check(transaction, bill, body.sequence() > lane.readyEnd(), isOwn, organisations, steady);
        if (payers.fees().isEmpty() && body.fee().isPresent()) {
            return Verdict.rejected(Reason.MALFORMED, FeeRules.needlessFee().message());
        } else if (payers.fees().isEmpty()) {
            return new Verdict(noRoom.orElse(null), lane, bill.payer(), null, null, List.of());
        }
        market.credit().advanceTo(steady);
        return judgeFee(
                transaction,
                new Verdict(null, lane, bill.payer(), Prices.of(state, now), rival, List.of()),
                noRoom,
                state);
    }

    private Verdict judgeFee(
            EncodedTransaction transaction, Verdict place, Optional<Rejection> noRoom, StateReads state) {
        Transaction body = transaction.transaction().body();
        Charge charge = payers.fees().orElseThrow().assess(body, transaction.size(), place.prices(), state);
        if (charge instanceof Charge.Refused refused) {
            return Verdict.rejected(
                    reasonOf(refused.violation()), refused.violation().message());
        }
        if (!(charge instanceof Charge.Covered covered)) {
            return new Verdict(noRoom.orElse(null), place.lane(), place.payer(), null, null, List.of());
        }
        Optional<Rejection> uncovered = market.checkCover(body, covered, place.replaced());
        if (uncovered.isPresent()) {
            return Verdict.rejected(uncovered.get());
        }
        BooleanSupplier isFirm =
                () -> market.isFirm(transaction, place.lane(), covered, place.prices()); // reads the lane
        if (market.credit().isStrained() && !isFirm.getAsBoolean()) {
            return Verdict.rejected(
                    Reason.POOL_FULL,
                    "many transactions have left this node unpaid lately, so it takes only firm offers; retry later");
        }
        Held replaced = place.replaced();
        int freed = replaced != null && replaced.payer().equals(place.payer()) ? replaced.transaction.size() : 0;
        if (noRoom.isEmpty() || freed >= transaction.size()) {
            return place;
        }
        boolean mayEvict = noRoom.get().reason() == Reason.POOL_FULL
                && !place.payer().isReserved()
                && (freed > 0 || !shares.isAtSenderLimit(place.payer(), body.sender()))
                && isFirm.getAsBoolean();
        List<Held> victims = mayEvict ? market.victimsFor(body, place.lane(), transaction.size() - freed) : List.of();
        return victims.isEmpty() ? Verdict.rejected(noRoom.get()) : place.evicting(victims);
    }

    static Reason reasonOf(Violation violation) {
        if (violation instanceof Violation.Expired) {
            return Reason.EXPIRED;
        } else if (violation instanceof Violation.ValidTooLong) {
            return Reason.VALID_TOO_LONG;
        } else if (violation instanceof Violation.LaneTooHigh) {
            return Reason.LANE_TOO_HIGH;
        } else if (violation instanceof Violation.ResourceLimit) {
            return Reason.RESOURCE_LIMIT;
        } else if (violation instanceof Violation.SequenceUsed) {
            return Reason.SEQUENCE_USED;
        } else if (violation instanceof Violation.SequenceGap) {
            return Reason.SEQUENCE_TOO_HIGH;
        } else if (violation instanceof Violation.Unpaid unpaid) {
            return unpaid.isUnfunded() ? Reason.INSUFFICIENT_FUNDS : Reason.FEE_TOO_LOW;
        }
        return violation instanceof Violation.NotAdmitted ? Reason.NOT_ADMITTED : Reason.WRONG_SIGNERS;
    }

    /** Which held transactions their quotas still cover after some were charged; empty when all are covered. */
    Optional<Predicate<Held>> withinQuota(List<EncodedTransaction> included, StateReads state, long now) {
        Set<AccountId> charged = new HashSet<>();
        included.forEach(
                transaction -> charged.add(transaction.transaction().body().sender()));
        Map<Payer, QuotaUse> low =
                shares.runningShort((payer, sender) -> payers.bill(payer, sender, state, now), charged);
        if (low.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(held -> {
            Transaction body = held.body();
            Payer payer = held.payer();
            if (payer.isReserved()) { // its organisation may pay instead
                int size = held.transaction.size();
                return !low.containsKey(payer)
                        || payers.bill(body, size, state, now)
                                .shortfall(body, size)
                                .isEmpty();
            }
            Payer account = new Payer(payer.purpose(), payer.organisation(), Optional.of(body.sender()));
            return covers(low.get(payer), held) && covers(low.get(account), held);
        });
    }

    private static boolean covers(QuotaUse lowOrNull, Held held) {
        return lowOrNull == null
                || Bill.shortfall(lowOrNull, held.body(), held.transaction.size(), 0)
                        .isEmpty();
    }
}
