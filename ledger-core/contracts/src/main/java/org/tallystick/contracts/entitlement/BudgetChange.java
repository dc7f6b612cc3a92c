package org.tallystick.contracts.entitlement;

import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.model.Amount;

/** What one step adds to each sum of a budget, in cents. A negative number subtracts. */
record BudgetChange(long granted, long reserved, long paid, long refunded) {
    /** The issuer grants more, or less. */
    static BudgetChange grant(Amount before, Amount after) {
        return new BudgetChange(after.units() - before.units(), 0, 0, 0);
    }

    /** A payment waits for delivery or a decision. */
    static BudgetChange reserve(Amount cents) {
        return new BudgetChange(0, cents.units(), 0, 0);
    }

    /** The payee earns the amount immediately. */
    static BudgetChange pay(Amount cents) {
        return new BudgetChange(0, 0, cents.units(), 0);
    }

    /** The payee earns what was reserved. */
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
