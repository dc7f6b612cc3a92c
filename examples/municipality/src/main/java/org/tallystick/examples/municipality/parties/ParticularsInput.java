package org.tallystick.examples.municipality.parties;

import java.util.Locale;
import org.tallystick.application.Operation;
import org.tallystick.application.bank.Iban;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.examples.municipality.TypedText;

/** Gives typed particulars one spelling, and refuses what the contract would refuse. */
public final class ParticularsInput {
    private ParticularsInput() {}

    /** The clean particulars; refuses the operation with the contract's reason. */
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
            throw Operation.refusal(reason.getClass().getSimpleName());
        });
        Operation.require(Iban.check(clean.iban()).isEmpty(), "WrongIban"); // the contract knows no country's form
        return clean;
    }

    private static String compact(String typed) {
        return TypedText.clean(typed).replaceAll("[ .]", "").toUpperCase(Locale.ROOT);
    }
}
