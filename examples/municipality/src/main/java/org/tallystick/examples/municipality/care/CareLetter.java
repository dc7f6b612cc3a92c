package org.tallystick.examples.municipality.care;

import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.PostalLetter;
import org.tallystick.examples.municipality.Address;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A letter for a mother, as two persons of the office have approved it. Each case has one dossier, with a version for each letter.
 *
 * @param careCase the dossier id of the case
 * @param mother her details at that time; all post goes to this address
 * @param language of her post, {@code nl} or {@code en}
 * @param code the account of the letter's code, which no employee has seen
 * @param isFromDesk whether two employees handed over the code in two shares, instead of the print service
 */
public record CareLetter(Hash careCase, Mother mother, String language, AccountId code, boolean isFromDesk) {
    /** The template of the letter, whose values are {@link CareLetterValues}. */
    public static final String TEMPLATE = "care-letter";

    /** The first character of a letter's code. */
    static final char CODE_KIND = 'K';

    static final Index<CareLetter> BY_CODE = Index.of(CareLetter.class, "code", letter -> List.of(letter.code()));
    static final Index<CareLetter> BY_INSURED = Index.of(
            CareLetter.class, "insured", letter -> List.of(letter.mother().insured()));
    static final Index<CareLetter> BY_HOUSE = Index.of(
            CareLetter.class,
            "house",
            letter -> List.of(letter.mother().address().house()));
    static final Kind<CareLetter> KIND = Kind.of(CareLetter.class)
            .guarded()
            .with(BY_CODE)
            .with(BY_INSURED)
            .with(BY_HOUSE)
            .searchedBy(letter -> List.of(letter.mother().name()));

    /** What the letter says: the indicated quarter hours. */
    public record CareLetterValues(int quarters) {}

    /** Returns its id in {@code ResidentDevices}. */
    Hash credential() {
        return code.hash();
    }

    /** Whether the letter was approved for this address, policy and birth. */
    boolean covers(Mother other) {
        return mother.address().equals(other.address()) && mother.hasSameBirth(other);
    }

    /** Returns the lines in the envelope's window. */
    List<String> recipient() {
        Address address = mother.address();
        return List.of(
                mother.name(), address.street() + " " + address.number(), address.postcode() + "  " + address.place());
    }

    /** Addresses a letter to the mother. */
    PostalLetter post(String template, Record values) {
        return PostalLetter.of(template, recipient(), values).inLanguage(language);
    }

    /** Omits personal data, which must not be logged. */
    @Override
    public String toString() {
        return "a letter for a mother";
    }
}
