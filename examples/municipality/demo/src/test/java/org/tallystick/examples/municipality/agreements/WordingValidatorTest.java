package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.demo.TermsBuilder;

class WordingValidatorTest {
    private final TermsBuilder form =
            HarnessTerms.between(new Party("delft"), new Party("gouda")).rate("Adviser", 8_500);

    private void check() {
        OfferedTerms offer = form.build();
        WordingValidator.check(offer.wording(), offer.terms());
    }

    private void assertFault(String reason, String field) {
        assertThat(assertRejected(reason, this::check)).containsEntry("field", field);
    }

    @Test
    void takesAccentsOtherScriptsAndWhatXmlOnlyEscapes() {
        form.titleAndDescription("Coördinatie <R&D> \"’s-Gravendeel\" 翻訳", "One.\nTwo.");
        check();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                0, 9, 0xb, 0xd, 0x7f, 0x85, 0xa0, 0xad, 0x200b, 0x2028, 0x202e, 0x2066, 0x3164, 0xd800, 0xe000, 0xfe0f,
                0xfeff, 0xffff, 0xe0041
            })
    void rejectsWhatXmlOrTheEyeCannotTakeInEveryField(int character) {
        String text = "a" + Character.toString(character) + "b";
        form.vat(VatCategory.E, 0, text);
        assertFault("HiddenCharacters", "exemption");
        form.codes(Codes.NONE, new Codes("", text), "");
        assertFault("HiddenCharacters", "supplierCostCentre");
        form.codes(new Codes(text, ""), Codes.NONE, "");
        assertFault("HiddenCharacters", "clientAccount");
        form.milestone(text, 1);
        assertFault("HiddenCharacters", "milestoneName0");
        form.rate(text, 1);
        assertFault("HiddenCharacters", "rateName1");
        form.titleAndDescription("Title", text);
        assertFault("HiddenCharacters", "description");
        form.titleAndDescription(text, "");
        assertFault("HiddenCharacters", "title");
    }

    @Test
    void rejectsWordsThatPushOtherWordsOutOfSight() {
        form.titleAndDescription("a" + Character.toString(0x301).repeat(4), "");
        assertFault("HiddenCharacters", "title");
        form.titleAndDescription("a     b", "");
        assertFault("HiddenCharacters", "title");
        form.titleAndDescription("a\nb", "");
        assertFault("HiddenCharacters", "title");
        form.titleAndDescription("a".repeat(WordingValidator.MAX_TITLE + 1), "");
        assertFault("WordsTooLong", "title");
        form.titleAndDescription("Title", "a\n".repeat(WordingValidator.MAX_PARAGRAPHS) + "a");
        assertFault("TooManyParagraphs", "description");
        form.titleAndDescription("Title", "a".repeat(WordingValidator.MAX_DESCRIPTION + 1));
        assertFault("WordsTooLong", "description");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A1234567", "AB12345", "AB1234567", "ab123456", "AB12345６", "AB123456\n"})
    void aRoutingNumberHasTwoLettersAndSixDigits(String routing) {
        form.codes(Codes.NONE, Codes.NONE, routing);
        assertFault("WrongRouting", "routing");
    }

    @Test
    void needsATitleAReasonOfExemptionAndNamesThatDiffer() {
        form.vat(VatCategory.E, 0, "");
        assertFault("WordsNeeded", "exemption");
        form.rate("ADVISER", 100);
        assertFault("PriceNamedTwice", "rateName1");
        form.titleAndDescription("", "");
        assertFault("WordsNeeded", "title");
    }
}
