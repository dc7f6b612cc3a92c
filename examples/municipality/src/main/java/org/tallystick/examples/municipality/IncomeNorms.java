package org.tallystick.examples.municipality;

import java.math.BigDecimal;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.BenefitApplication.Income;

/** The social assistance norms, in cents per month, with which a declared income is compared. */
public record IncomeNorms(long single, long couple) {
    private static final int MAX_PERCENT = 999;

    /** Parses two amounts in euros, such as {@code 1400.50,2000}; throws {@link IllegalArgumentException} for anything else. */
    public static IncomeNorms parse(String text) {
        if (!text.matches("[1-9]\\d{2,4}(\\.\\d\\d)?, ?[1-9]\\d{2,4}(\\.\\d\\d)?")) {
            throw new IllegalArgumentException(
                    "give the euros per month for a single person and for a couple, such as 1400.50,2000");
        }
        int comma = text.indexOf(',');
        return new IncomeNorms(cents(text.substring(0, comma)), cents(text.substring(comma + 1)));
    }

    private static long cents(String euros) {
        return new BigDecimal(euros.strip()).movePointRight(2).longValueExact();
    }

    /** Returns an income in percent of its norm, rounded up and at most 999. Rejects a negative one with {@code OutOfRange}. */
    public int percentOf(Income income) {
        Operation.require(income.monthlyCents() >= 0, "OutOfRange");
        long norm = income.hasPartner() ? couple : single;
        long cents = Math.min(income.monthlyCents(), norm * MAX_PERCENT / 100);
        return (int) ((cents * 100 + norm - 1) / norm);
    }
}
