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
import org.tallystick.internal.execution.FeeRules;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.QuotaCharge;
import org.tallystick.internal.mempool.MempoolFairShares.MempoolEntry;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Admission and eviction policy of the mempool. Only makes decisions; never modifies the mempool's content. Guarded by the
 * mempool.
 *
 * @param excluded the reasons why this node cannot execute certain transactions, by id
 */
record MempoolPolicy(
        MempoolLimits limits,
        AccountValidator rules,
        PayerResolver payers,
        MempoolFairShares shares,
        FeeMarket market,
        Map<Hash, String> excluded) {
    /**
     * Either a rejection or a placement; the unused components are null.
     *
     * @param prices null for a transaction without a fee
     * @param replaced the pending transaction with the same lane and sequence number, or null
     */
    record Verdict(
            Rejection rejection,
            PendingLane lane,
            Payer payer,
            Prices prices,
            MempoolEntry replaced,
            List<MempoolEntry> evicted) {
        static Verdict rejected(Rejection rejection) {
            return new Verdict(rejection, null, null, null, null, List.of());
        }

        static Verdict rejected(Reason reason, String message) {
            return rejected(new Rejection(reason, message));
        }

        Verdict evicting(List<MempoolEntry> victims) {
            return new Verdict(null, lane, payer, prices, replaced, victims);
        }
    }

    /**
     * @param known the transaction's lane; null if the mempool has no transactions in it
     * @param isOwn whether the transaction comes from this node's application or clients
     */
    Verdict evaluate(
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
        if (excluded.containsKey(transaction.id())) {
            return Verdict.rejected(Reason.BAD_CALL, excluded.get(transaction.id()));
        }
        PendingLane lane = known == null ? new PendingLane(expected) : known;
        MempoolEntry rival = known == null ? null : lane.held.get(body.sequence());
        if (rival != null && !FeeMarket.outbids(body, rival)) {
            return Verdict.rejected(
                    Reason.SEQUENCE_TAKEN,
                    "another transaction with sequence " + body.sequence() + " of lane " + body.lane() + " is pending");
        }
        QuotaCharge bill = payers.quotaCharge(body, transaction.size(), state, now);
        Optional<Rejection> overCapacity =
                shares.check(transaction, bill, body.sequence() > lane.readyEnd(), isOwn, organisations, steady);
        if (payers.fees().isEmpty() && body.fee().isPresent()) {
            return Verdict.rejected(Reason.MALFORMED, FeeRules.needlessFee().message());
        } else if (payers.fees().isEmpty()) {
            return new Verdict(overCapacity.orElse(null), lane, bill.payer(), null, null, List.of());
        }
        market.credit().advanceTo(steady);
        return evaluateFee(
                transaction,
                new Verdict(null, lane, bill.payer(), Prices.of(state, now), rival, List.of()),
                overCapacity,
                state);
    }

    private Verdict evaluateFee(
            EncodedTransaction transaction, Verdict placement, Optional<Rejection> overCapacity, StateReads state) {
        Transaction body = transaction.transaction().body();
        Charge charge = payers.fees().orElseThrow().assess(body, transaction.size(), placement.prices(), state);
        if (charge instanceof Charge.Rejected rejected) {
            return Verdict.rejected(
                    reasonOf(rejected.violation()), rejected.violation().message());
        }
        if (!(charge instanceof Charge.Covered covered)) {
            return new Verdict(overCapacity.orElse(null), placement.lane(), placement.payer(), null, null, List.of());
        }
        Optional<Rejection> uncovered = market.checkFunding(body, covered, placement.replaced());
        if (uncovered.isPresent()) {
            return Verdict.rejected(uncovered.get());
        }
        BooleanSupplier isFirm =
                () -> market.isFirm(transaction, placement.lane(), covered, placement.prices()); // reads the lane
        if (market.credit().isUnderPressure() && !isFirm.getAsBoolean()) {
            return Verdict.rejected(
                    Reason.POOL_FULL,
                    "many transactions were recently dropped without paying a fee, so this node accepts only firm offers; retry later");
        }
        MempoolEntry replaced = placement.replaced();
        int freed = replaced != null && replaced.payer().equals(placement.payer()) ? replaced.transaction.size() : 0;
        if (overCapacity.isEmpty() || freed >= transaction.size()) {
            return placement;
        }
        boolean mayEvict = overCapacity.get().reason() == Reason.POOL_FULL
                && !placement.payer().isReserved()
                && (freed > 0 || !shares.isAtSenderLimit(placement.payer(), body.sender()))
                && isFirm.getAsBoolean();
        List<MempoolEntry> victims =
                mayEvict ? market.victimsFor(body, placement.lane(), transaction.size() - freed) : List.of();
        return victims.isEmpty() ? Verdict.rejected(overCapacity.get()) : placement.evicting(victims);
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

    /** Returns a filter for the transactions that their quotas still cover after the given charges; empty if all are covered. */
    Optional<Predicate<MempoolEntry>> withinQuota(List<EncodedTransaction> included, StateReads state, long now) {
        Set<AccountId> charged = new HashSet<>();
        included.forEach(
                transaction -> charged.add(transaction.transaction().body().sender()));
        Map<Payer, QuotaUse> low =
                shares.lowQuotas((payer, sender) -> payers.quotaCharge(payer, sender, state, now), charged);
        if (low.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(held -> {
            Transaction body = held.body();
            Payer payer = held.payer();
            if (payer.isReserved()) { // its organisation may pay instead
                int size = held.transaction.size();
                return !low.containsKey(payer)
                        || payers.quotaCharge(body, size, state, now)
                                .shortfall(body, size)
                                .isEmpty();
            }
            Payer account = new Payer(payer.purpose(), payer.organisation(), Optional.of(body.sender()));
            return covers(low.get(payer), held) && covers(low.get(account), held);
        });
    }

    private static boolean covers(QuotaUse lowOrNull, MempoolEntry held) {
        return lowOrNull == null
                || QuotaCharge.shortfall(lowOrNull, held.body(), held.transaction.size(), 0)
                        .isEmpty();
    }
}
