package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.model.Hash;

/** The two hashes are also in {@code agreement-text.test.mjs}: the browser must compute the same values. */
class WordingTest {
    private static final Hash SALT = Hash.fromHex("11".repeat(32));
    private static final Hash SECRET = Hash.fromHex("22".repeat(32));
    private static final YearMonth MARCH = YearMonth.of(2027, 3);

    private static Wording wording(Hash secret, String title, String description) {
        return new Wording(
                SALT,
                secret,
                title,
                description,
                List.of(new RateName("Adviseur", Wording.Unit.HOUR)),
                List.of("Rapport"),
                new Codes("43510", "610"),
                new Codes("83510", "720"),
                "KS100200",
                "");
    }

    @Test
    void theHashesAreThoseOfTheBrowser() {
        OfferedTerms offer = HarnessTerms.between(new Party("delft"), new Party("gouda"))
                .rate("Adviseur", 8_550)
                .milestone("Rapport", 250_000)
                .indexing("2.5")
                .mandates(5_000_000, 1_000_000)
                .silence(14, 500_000)
                .days(60, 30, 31)
                .build(wording(SECRET, "Coördinatie 𝄞", "Een.\nTwee."));
        assertThat(List.of(
                        offer.wording().commitment().toHex(),
                        offer.terms().hash().toHex()))
                .containsExactly(
                        "85560902827cbc87b51700f53427d98350f4758a48e27f8eb5b55274f9e33bdb",
                        "a43084e0a70a2493463d50d1316e68d76e22a34139200c5cd5e1e2a23db5f9c0");
    }

    @Test
    void noLetterMovesBetweenFieldsUnnoticed() {
        assertThat(wording(SECRET, "ab", "c").commitment())
                .isNotEqualTo(wording(SECRET, "a", "bc").commitment());
    }

    @Test
    void aSubjectDependsOnSecretAgreementPeriodAndWorkerOnly() {
        Wording wording = wording(SECRET, "One", "");
        assertThat(wording(SECRET, "Other", "words").subject(SALT, MARCH, "ada"))
                .isEqualTo(wording.subject(SALT, MARCH, "ada"));
        assertThat(List.of(
                        wording.subject(SALT, MARCH, "ada"),
                        wording.subject(SALT, MARCH, "bob"),
                        wording.subject(SALT, MARCH.plusMonths(1), "ada"),
                        wording.subject(SECRET, MARCH, "ada"),
                        wording(SALT, "One", "").subject(SALT, MARCH, "ada")))
                .doesNotHaveDuplicates();
    }

    @Test
    void aLogGetsNeitherWordsNorSecret() {
        assertThat(wording(SECRET, "Title", "").toString()).doesNotContain("Title", "222222");
    }
}
