package org.tallystick.contracts.entitlement;

/** What one step adds to each sum of a budget, in units. A negative number subtracts. */
record BudgetChange(long granted, long reserved, long paid, long refunded) {
    /** The issuer grants more, or with a negative number less. */
    static BudgetChange grant(long units) {
        return new BudgetChange(units, 0, 0, 0);
    }

    /** Every payment begins by reserving its amount. */
    static BudgetChange reserve(long units) {
        return new BudgetChange(0, units, 0, 0);
    }

    /** The shop earns what was reserved. */
    static BudgetChange payReserved(long units) {
        return new BudgetChange(0, -units, units, 0);
    }

    /** The holder gets back what was reserved. */
    static BudgetChange cancelReserved(long units) {
        return new BudgetChange(0, -units, 0, 0);
    }

    /** The holder gets back what was paid. */
    static BudgetChange refund(long units) {
        return new BudgetChange(0, 0, 0, units);
    }
}
