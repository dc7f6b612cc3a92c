package org.tallystick.examples.municipality.agreements;

import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.agreements.Wording.RateName;

/**
 * Validates a wording, which may come from another organisation, is embedded in XML and is shown to signers. Each rejection has
 * the value {@code field}, which names a form field.
 */
final class WordingValidator {
    static final int MAX_TITLE = 120;
    static final int MAX_DESCRIPTION = 4_000;
    static final int MAX_PARAGRAPHS = 40;
    static final int MAX_NAME = 100;
    static final int MAX_CODE = 40;
    static final int MAX_EXEMPTION = 200;

    /** Control characters, unusual spaces, invisible characters, and stacked accents that overlap other lines. */
    private static final Pattern HIDDEN = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]|\\p{M}{4}|^\\p{M}|^ | $|  "
            + "|[\\x{34f}\\x{115f}\\x{1160}\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}\\x{2800}\\x{3164}\\x{fe00}-\\x{fe0f}"
            + "\\x{ffa0}\\x{fffc}\\x{fffd}\\x{e0100}-\\x{e01ef}]");

    private static final Pattern ROUTING = Pattern.compile("([A-Z]{2}[0-9]{6})?");

    private WordingValidator() {}

    /** Rejects the operation unless the wording is within limits, is readable, and {@linkplain #fits matches} the terms. */
    static void check(Wording wording, AgreementTerms terms) {
        Operation.require(fits(wording, terms), "WordingDiffers");
        requireLine("title", wording.title(), 1, MAX_TITLE);
        requireParagraphs(wording.description());
        requireNames("rateName", wording.rates().stream().map(RateName::name).toList());
        requireNames("milestoneName", wording.milestones());
        requireLine("clientAccount", wording.client().account(), 0, MAX_CODE);
        requireLine("clientCostCentre", wording.client().costCentre(), 0, MAX_CODE);
        requireLine("supplierAccount", wording.supplier().account(), 0, MAX_CODE);
        requireLine("supplierCostCentre", wording.supplier().costCentre(), 0, MAX_CODE);
        Operation.require(ROUTING.matcher(wording.routing()).matches(), "WrongRouting", "field", "routing");
        VatCategory vat = terms.vat().category();
        boolean isTaxed = vat == VatCategory.S || vat == VatCategory.Z;
        requireLine("exemption", wording.exemption(), vat == VatCategory.E ? 1 : 0, isTaxed ? 0 : MAX_EXEMPTION);
    }

    /** Returns whether the terms commit to this wording, and it names each of their prices. */
    static boolean fits(Wording wording, AgreementTerms terms) {
        return wording.commitment().equals(terms.wording())
                && wording.rates().size() == terms.rates().size()
                && wording.milestones().size() == terms.milestones().size();
    }

    /** Rejects the operation unless the text is one readable line within the length limits. */
    static void requireLine(String field, String text, int min, int max) {
        Operation.require(text.length() >= min, "WordsNeeded", "field", field);
        Operation.require(text.length() <= max, "WordsTooLong", "field", field, "max", max);
        Operation.require(!HIDDEN.matcher(text).find(), "HiddenCharacters", "field", field);
    }

    private static void requireParagraphs(String text) {
        Operation.require(
                text.length() <= MAX_DESCRIPTION, "WordsTooLong", "field", "description", "max", MAX_DESCRIPTION);
        List<String> paragraphs = text.isEmpty() ? List.of() : List.of(text.split("\n", -1));
        Operation.require(
                paragraphs.size() <= MAX_PARAGRAPHS,
                "TooManyParagraphs",
                "field",
                "description",
                "max",
                MAX_PARAGRAPHS);
        paragraphs.forEach(paragraph -> requireLine("description", paragraph, 1, MAX_DESCRIPTION));
    }

    private static void requireNames(String field, List<String> names) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            requireLine(field + i, names.get(i), 1, MAX_NAME);
            String plain =
                    Normalizer.normalize(names.get(i), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
            Operation.require(seen.add(plain), "PriceNamedTwice", "field", field + i);
        }
    }
}
