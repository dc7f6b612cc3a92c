package org.tallystick.contracts.entitlement;

import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.model.Amount;

/** Signed deltas, in cents, that one step applies to a budget's totals. */
record BudgetChange(long granted, long reserved, long paid, long refunded) {
    /** The issuer raises or lowers the grant. */
    static BudgetChange grant(Amount before, Amount after) {
        return new BudgetChange(after.units() - before.units(), 0, 0, 0);
    }

    /** Reserves a payment pending delivery or a decision. */
    static BudgetChange reserve(Amount cents) {
        return new BudgetChange(0, cents.units(), 0, 0);
    }

    /** The payee earns the amount immediately. */
    static BudgetChange pay(Amount cents) {
        return new BudgetChange(0, 0, cents.units(), 0);
    }

    /** Credits the reserved amount to the payee. */
    static BudgetChange payReserved(Amount cents) {
        return new BudgetChange(0, -cents.units(), cents.units(), 0);
    }

    /** A reserved amount returns to the beneficiary. */
    static BudgetChange cancelReserved(Amount cents) {
        return new BudgetChange(0, -cents.units(), 0, 0);
    }

    /** A paid amount returns to the beneficiary. */
    static BudgetChange refund(Amount cents) {
        return new BudgetChange(0, 0, 0, cents.units());
    }

    Budget applyTo(Budget budget) {
        return new Budget(
                add(budget.granted(), granted),
                add(budget.reserved(), reserved),
                add(budget.paid(), paid),
                add(budget.refunded(), refunded));
    }

    private static Amount add(Amount amount, long more) {
        return more < 0 ? amount.minus(Amount.of(-more)) : amount.plus(Amount.of(more));
    }
}
