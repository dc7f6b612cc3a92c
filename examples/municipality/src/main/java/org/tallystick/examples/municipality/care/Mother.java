package org.tallystick.examples.municipality.care;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.model.MaxBytes;

/**
 * The client in a case.
 *
 * @param insurer the insurer's name on the ledger
 * @param insured her insurance number; never the BSN
 * @param due the due date
 */
public record Mother(
        String name, Address address, @MaxBytes(64) String insurer, String insured, LocalDate due) {
    static final String INSURED = "[0-9A-Z]{6,15}";

    private static final int MAX_TEXT = 80;
    private static final int MAX_SHORT_TEXT = 12;

    /** Separate births are further apart than this; an adjusted due date is not. */
    private static final int MONTHS_OF_ONE_BIRTH = 4;

    /** Whether two due dates for the same mother refer to the same birth. */
    static boolean isSameBirth(YearMonth one, YearMonth other) {
        return Math.abs(ChronoUnit.MONTHS.between(one, other)) <= MONTHS_OF_ONE_BIRTH;
    }

    /** Whether both are about the same policy and birth. */
    boolean hasSameBirth(Mother other) {
        return insurer.equals(other.insurer)
                && insured.equals(other.insured)
                && isSameBirth(YearMonth.from(due), YearMonth.from(other.due));
    }

    /** Returns her address as the insurer compares it. */
    String addressKey() {
        return PolicyRegister.addressKey(address.postcode(), address.number());
    }

    /** Returns a normalised copy; rejects the operation if the input is invalid. */
    Mother cleaned(LocalDate today) {
        String number = insured.replaceAll("[-.\\s]", "").toUpperCase(Locale.ROOT);
        Operation.require(number.matches(INSURED), "BadInsuredNumber");
        Operation.require(due.isAfter(today.minusYears(1)) && due.isBefore(today.plusYears(1)), "BadDueDate");
        Address house = new Address(
                TypedText.required(address.street(), MAX_TEXT),
                TypedText.required(address.number(), MAX_SHORT_TEXT),
                TypedText.required(address.postcode(), MAX_SHORT_TEXT),
                TypedText.required(address.place(), MAX_TEXT));
        return new Mother(TypedText.required(name, MAX_TEXT), house, insurer, number, due);
    }

    /** Omits personal data, which must not be logged. */
    @Override
    public String toString() {
        return "a mother";
    }
}
