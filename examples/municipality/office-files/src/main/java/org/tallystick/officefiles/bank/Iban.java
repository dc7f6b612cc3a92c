package org.tallystick.officefiles.bank;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.iban4j.IbanUtil;

/**
 * A validated IBAN in the SEPA area.
 *
 * @param value in upper case and without spaces; the constructor normalises user input
 */
public record Iban(String value) {
    /** The country codes in the European Payments Council's list of SEPA countries (EPC409-09). */
    private static final Set<String> SEPA = Set.of(("AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT "
                    + "LI LT LU LV MC MD ME MK MT NL NO PL PT RO RS SE SI SK SM VA")
            .split(" "));

    private static final Set<String> OUTSIDE_EEA =
            Set.of("AD", "AL", "CH", "GB", "GI", "MC", "MD", "ME", "MK", "RS", "SM", "VA");

    /** Why an IBAN is invalid. */
    public enum Defect {
        /** The length, format or check digits are wrong. */
        MISTYPED,
        /** The IBAN is valid, but its country is outside SEPA. */
        OUTSIDE_SEPA
    }

    /** Throws an {@link IllegalArgumentException} if {@link #check} finds a defect. */
    public Iban {
        Optional<Defect> defect = check(value);
        if (defect.isPresent()) {
            throw new IllegalArgumentException(
                    defect.get() == Defect.MISTYPED
                            ? "Invalid IBAN: check its length and digits"
                            : "Invalid IBAN: its country is outside SEPA");
        }
        value = compact(value);
    }

    /** Empty if the text is an IBAN within SEPA. Case, spaces, dots, hyphens and a leading "IBAN" do not matter. */
    public static Optional<Defect> check(String typed) {
        String iban = compact(typed);
        if (!iban.matches("[A-Z]{2}\\d{2}[A-Z0-9]{11,30}") || !IbanUtil.isValid(iban)) {
            return Optional.of(Defect.MISTYPED);
        }
        return SEPA.contains(iban.substring(0, 2)) ? Optional.empty() : Optional.of(Defect.OUTSIDE_SEPA);
    }

    /** Formats the IBAN in groups of four, for display and printing. */
    public String printed() {
        return value.replaceAll("(.{4})(?=.)", "$1 ");
    }

    boolean isOutsideEea() {
        return OUTSIDE_EEA.contains(value.substring(0, 2));
    }

    private static String compact(String typed) {
        return typed.replaceAll("[\\s\\p{Z}\\p{Cf}.-]", "")
                .toUpperCase(Locale.ROOT)
                .replaceFirst("^IBAN:?", "");
    }
}
