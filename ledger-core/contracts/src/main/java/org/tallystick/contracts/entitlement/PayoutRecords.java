package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The records of {@link Entitlement} for cash: what payees are owed and owe, and what the bank has done. */
public abstract class PayoutRecords extends PaymentRecords {
    PayoutRecords(String id, int version, Record settings) {
        super(id, version, settings);
    }

    /**
     * The account of a payee in a scheme.
     *
     * @param owed its earnings that are in no payout
     * @param debt the sum of the counter-claims on it
     * @param paidOut the sum of its payouts, without those that were rejected or returned
     * @param repaid what it has transferred back
     */
    public record Balance(
            @Unit(CENTS) Amount owed,
            @Unit(CENTS) Amount debt,
            @Unit(CENTS) Amount paidOut,
            @Unit(CENTS) Amount repaid) {
        static final Balance NONE = new Balance(Amount.ZERO, Amount.ZERO, Amount.ZERO, Amount.ZERO);

        /** Returns the maximum payout. */
        public Amount payable() {
            return EntitlementChecks.remaining(owed, debt);
        }

        /** Returns the maximum repayment. */
        public Amount repayable() {
            return EntitlementChecks.remaining(debt, owed);
        }

        Balance with(Amount nextOwed, Amount nextDebt) {
            return new Balance(nextOwed, nextDebt, paidOut, repaid);
        }
    }

    /** The key of a counter-claim. Those of the oldest sales are covered first. */
    public record CounterClaimId(Payee payee, long serial) {}

    /** The key of a town's period of payouts, which count from 1. */
    public record PeriodId(Town town, long period) {}

    /** The payouts that go into one payment file: their number and sum, and when no more could join. */
    public record Period(long payouts, @Unit(CENTS) Amount total, Optional<Instant> closed) {
        static final Period NEW = new Period(0, Amount.ZERO, Optional.empty());
    }

    /** The key of a payout. A payee has at most one in a period. */
    public record PayoutId(long period, Payee payee) {}

    /** The bank status of a payout. */
    public enum Settlement {
        /** It is not on a bank statement yet. */
        ORDERED,
        /** It has left the town's account. */
        DEBITED,
        /** It has come back after a debit, and is owed again. */
        RETURNED,
        /** It never left, and is owed again. */
        REJECTED
    }

    /**
     * A transfer to a payee.
     *
     * @param bankAccount a salted commitment to the name and number of the account that gets it
     * @param order the id of the order that ordered it
     * @param entry the mark of the bank's entry for the last settlement
     */
    public record Payout(
            @Unit(CENTS) Amount amount, Hash bankAccount, Hash order, Settlement settlement, Optional<Hash> entry) {}

    /** The key of a bank entry that was used. */
    public record EntryId(Town town, Hash entry) {}

    /**
     * The shop (unless suspended) or an issuer refunds part of a payment. The beneficiary gets what the payee's unpaid earnings
     * cover. The rest is a counter-claim, which is credited as earnings or a repayment cover it.
     */
    @AlwaysPossible
    public record Refund(PaymentId payment, Quantity amount) implements Call<Void> {}

    /** Any account lets a payee's earnings cover up to four more counter-claims. A keeper does it when it is needed. */
    public record Offset(Payee payee) implements Call<Void>, Chore {}

    /** A payer books money that a payee has transferred for its counter-claims. */
    public record Repay(Payee payee, @Unit(CENTS) Amount amount, Hash entry) implements Call<Void> {}

    /** An issuer writes off part of a counter-claim. The beneficiary is credited from the scheme's budget. */
    public record WriteOff(PaymentId payment, @Unit(CENTS) Amount amount) implements Call<Void> {}

    /** A payer adds a payout to the open period. Reverts for a suspended shop or a blocked right. */
    public record PayOut(PayoutId payout, @Unit(CENTS) Amount amount, Hash bankAccount) implements Call<Void> {}

    /** A payer of the whole town closes the open period, unless its payouts sum to more than was approved. */
    public record ClosePeriod(
            Town town, long period, @Unit(CENTS) Amount total) implements Call<Void> {}

    /** A clerk notes that the bank has debited a payout of a closed period. It makes nothing owed. */
    public record NoteDebit(PayoutId payout, Hash entry) implements Call<Void> {}

    /**
     * A payer books a debit by hand, a return after a debit, or a rejection instead of one. A debit after a rejection is taken
     * from what the payee is owed, and reverts with {@link NotOpen} while that is less.
     */
    public record Settle(PayoutId payout, Settlement settlement, Hash entry) implements Call<Void> {}

    /** The account of a payee. */
    public record BalanceOf(Payee payee) implements Query<Balance> {}

    /** The number of the period that takes a town's payouts now. */
    public record OpenPeriodOf(Town town) implements Query<Long> {}

    /** A period; empty while it is open and has no payouts. */
    public record PeriodOf(Town town, long period) implements Query<Optional<Period>> {}

    /** A payout. */
    public record PayoutOf(PayoutId payout) implements Query<Optional<Payout>> {}

    /** A payee has issued a refund. {@code uncovered} is the part that became a counter-claim. */
    public record Refunded(
            PaymentId payment,
            AccountId payee,
            Quantity amount,
            @Unit(CENTS) Amount uncovered) implements Event {}

    /** A beneficiary has received part of a counter-claim from the payee. */
    public record Credited(PaymentId payment, @Unit(CENTS) Amount amount) implements Event {}

    /** A beneficiary has received part of a counter-claim from the budget. */
    public record WrittenOff(
            PaymentId payment, Payee payee, @Unit(CENTS) Amount amount) implements Event {}

    /** A payee has transferred money back. */
    public record Repaid(Payee payee, @Unit(CENTS) Amount amount, Hash entry) implements Event {}

    /** A payout was ordered or settled. */
    public record PaidOut(PayoutId id, Payout payout) implements Event {}

    /** The payouts of a period can go to the bank. */
    public record PeriodClosed(
            Town town,
            long period,
            long payouts,
            @Unit(CENTS) Amount total) implements Event {}

    /** The refund, repayment, write-off or payout is zero, or exceeds the open amount. */
    public record NotOpen(@Unit(CENTS) Amount open) implements Reason {}

    /** The period is not the open one, or for a settlement not a closed one. */
    public record WrongPeriod(long open) implements Reason {}

    /** The payouts of the period sum to more than the order says. */
    public record AboveTotal(@Unit(CENTS) Amount total) implements Reason {}

    /** There is no such payout. */
    public record NoPayout() implements Reason {}

    /** The payout already exists, or its status does not allow this transition. */
    public record WrongSettlement(Settlement settlement) implements Reason {}

    /** The bank's entry has settled something already. */
    public record EntryUsed() implements Reason {}
}
