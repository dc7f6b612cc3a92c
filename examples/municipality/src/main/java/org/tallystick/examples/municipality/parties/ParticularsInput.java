package org.tallystick.examples.municipality.parties;

import java.util.Locale;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.officefiles.bank.Iban;

/** Normalises entered particulars, and rejects those that the contract would reject. */
public final class ParticularsInput {
    private ParticularsInput() {}

    /** Returns the normalised particulars; rejects invalid ones with the contract's reason. */
    public static Particulars checked(Particulars typed) {
        Particulars clean = new Particulars(
                TypedText.clean(typed.name()),
                TypedText.clean(typed.street()),
                TypedText.clean(typed.postcode()).toUpperCase(Locale.ROOT),
                TypedText.clean(typed.city()),
                typed.kind(),
                compact(typed.number()),
                compact(typed.vatNumber()),
                compact(typed.iban()));
        clean.fault().ifPresent(reason -> {
            throw Operation.rejection(reason.getClass().getSimpleName());
        });
        // the contract does not know country-specific formats
        Operation.require(Iban.check(clean.iban()).isEmpty(), "WrongIban");
        return clean;
    }

    private static String compact(String typed) {
        return TypedText.clean(typed).replaceAll("[ .]", "").toUpperCase(Locale.ROOT);
    }
}
