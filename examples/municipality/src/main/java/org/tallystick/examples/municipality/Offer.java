package org.tallystick.examples.municipality;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Published;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.model.Amount;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * The eligibility rules, amounts and purpose of a scheme. Immutable, so each grant keeps its rules.
 *
 * @param amount for a person under 12
 * @param olderAmount from 12
 * @param fullIncome income in percent of the social assistance norm up to which the amount is whole
 * @param maxIncome income up to which it falls evenly to half; above it there is nothing
 * @param trades those that can take part; empty unless the form is used at a till
 */
public record Offer(
        @Published @MaxBytes(160) String title,
        Form form,
        Quantity amount,
        Quantity olderAmount,
        int minAge,
        int maxAge,
        int fullIncome,
        int maxIncome,
        @MaxItems(16) List<Trade> trades) {
    private static final int OLDER_FROM = 12;

    /** How an entitlement is redeemed. */
    public enum Form {
        /** Cents, spent at a point of sale. */
        BUDGET,
        /** Visits, redeemed at a point of sale. */
        USES,
        /** An amount in cents, reimbursed on submission of a bill. */
        BILLS,
        /** An amount in cents, reimbursed on request, subject to spot checks. */
        ON_REQUEST,
        /** Cents, spent only on {@linkplain PassOffers personal offers} that each have their own price and limit. */
        PASS;

        /** Whether shops take part. */
        public boolean atTill() {
            return this == BUDGET || this == USES || this == PASS;
        }
    }

    /**
     * Returns a person's grant, or empty if ineligible. Eligibility runs from the minimum age to the end of the quarter in
     * which the maximum is exceeded.
     *
     * @param day on which the age counts
     */
    public Optional<Quantity> grantFor(LocalDate born, int income, LocalDate day) {
        LocalDate startOfQuarter = LocalDate.of(day.getYear(), (day.getMonthValue() - 1) / 3 * 3 + 1, 1);
        boolean isTooYoung = born.plusYears(minAge).isAfter(day);
        boolean isTooOld = born.plusYears(maxAge + 1L).isBefore(startOfQuarter);
        if (isTooYoung || isTooOld || income > maxIncome) {
            return Optional.empty();
        }
        long whole = (born.plusYears(OLDER_FROM).isAfter(day) ? amount : olderAmount)
                .units()
                .units();
        long excess = (long) income - fullIncome;
        long units = excess <= 0 ? whole : whole - whole * excess / (2L * (maxIncome - fullIncome));
        return units == 0 ? Optional.empty() : Optional.of(new Quantity(amount.measure(), Amount.of(units)));
    }
}
