package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.Age;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Flaw;
import org.tallystick.certificates.contract.CertificateRecords.Flawed;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.model.Bytes;

class CertificateTermsValidatorTest {
    private static final Wording WORDS = CertifiersFixture.WORDS;
    private static final Field NAME = CertifiersFixture.NAME;
    private static final Field BORN = CertifiersFixture.BORN;
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Instant LATER = NOW.plusSeconds(1);
    private static final Instant LAST = NOW.plusSeconds(2);
    private static final Bytes POINT = Bytes.fromHex("03" + "11".repeat(32));
    private static final String ADDRESS = "https://delft.example";

    @Test
    void namesMustDoAsClaims() {
        for (String name : List.of("", "Name", "1st", "_sd", "...", "a b", "naïef", "exp", "status", "cnf", "name")) {
            assertFlaw(Flaw.NAME, NAME, Field.of(name, WORDS, ValueType.TEXT));
        }
    }

    @Test
    void wordsCannotBreakOrTurnACheckersSentence() {
        for (String text :
                List.of("", " ", "a\nb", "a" + (char) 0x202e + "b", "a" + (char) 0x85, "a" + (char) 0x2066)) {
            assertFlaw(Flaw.WORDING, NAME, Field.of("other", new Wording("goed", text), ValueType.TEXT));
            assertFlaw(
                    Flaw.WORDING,
                    new Definition(
                            "delft", "a", new Wording(text, "good"), WORDS, List.of(NAME, BORN), Duration.ofDays(1)));
        }
    }

    @Test
    void aDerivedClaimIsAYesOrNoAboutADate() throws Exception {
        CertificateTermsValidator.check(
                CertifiersFixture.extract("delft", Field.atLeast("adult", WORDS, "birth_date", 18), BORN));

        assertFlaw(Flaw.AGE, NAME, Field.atLeast("adult", WORDS, "name", 18));
        assertFlaw(Flaw.AGE, NAME, Field.atLeast("adult", WORDS, "birth_date", 18));
        assertFlaw(Flaw.AGE, BORN, Field.atLeast("adult", WORDS, "birth_date", 0));
        assertFlaw(Flaw.AGE, BORN, Field.atLeast("adult", WORDS, "birth_date", 151));
        assertFlaw(Flaw.AGE, BORN, new Field("adult", WORDS, ValueType.DATE, false, Optional.of(new Age("adult", 18))));
        assertFlaw(
                Flaw.AGE,
                BORN,
                new Field("adult", WORDS, ValueType.YES_NO, true, Optional.of(new Age("birth_date", 18))));
    }

    @Test
    void aKindHasAnIssuerTwoFieldsAndAnEnd() {
        assertFlaw(Flaw.ISSUER, CertifiersFixture.extract("", NAME, BORN));
        assertFlaw(Flaw.FIELDS, NAME);
        for (Duration longest : List.of(Duration.ofSeconds(59), Duration.ofDays(-1), Duration.ofDays(36_601))) {
            assertFlaw(Flaw.VALIDITY, new Definition("delft", "a", WORDS, WORDS, List.of(NAME, BORN), longest));
        }
    }

    @Test
    void aKeyIsAPointWithTimesInOrder() {
        assertFlaw(Flaw.PUBLIC_KEY, terms(Bytes.EMPTY, NOW, LATER, LAST, ADDRESS));
        assertFlaw(Flaw.PUBLIC_KEY, terms(Bytes.fromHex("04" + "11".repeat(32)), NOW, LATER, LAST, ADDRESS));
        assertFlaw(Flaw.TIMES, terms(POINT, LATER, LATER, LAST, ADDRESS));
        assertFlaw(Flaw.TIMES, terms(POINT, Instant.EPOCH, NOW, LAST, ADDRESS));
        assertFlaw(Flaw.TIMES, terms(POINT, Instant.EPOCH.minusSeconds(1), LATER, LAST, ADDRESS));
        assertFlaw(Flaw.TIMES, terms(POINT, NOW, LATER, LATER, ADDRESS));
        assertFlaw(Flaw.TIMES, terms(POINT, NOW, LATER, Instant.ofEpochMilli(Long.MAX_VALUE), ADDRESS));
    }

    @Test
    void anAddressIsPlainHttpsOrOnThisMachine() throws Exception {
        for (String good :
                List.of("https://delft.example:8443/app/public", "http://127.0.0.1:80/a", "http://localhost:8")) {
            CertificateTermsValidator.check(terms(POINT, NOW, LATER, LAST, good), NOW);
        }
        List<String> bad = List.of(
                "",
                "https://",
                "https:///a",
                "http://delft.example",
                "https://delft.example/",
                "https://a?b",
                "https://a#b",
                "https://a b",
                "http://localhost:1@evil.example",
                "http://localhost:",
                "javascript:alert");
        bad.forEach(address -> assertFlaw(Flaw.ADDRESS, terms(POINT, NOW, LATER, LAST, address)));
    }

    private static KeyTerms terms(Bytes point, Instant from, Instant until, Instant expires, String address) {
        return new KeyTerms("delft", point, from, until, expires, address, List.of());
    }

    private static void assertFlaw(Flaw flaw, Field... fields) {
        assertFlaw(flaw, CertifiersFixture.extract("delft", fields));
    }

    private static void assertFlaw(Flaw flaw, Definition definition) {
        assertThat(CertifiersFixture.reasonOf(() -> CertificateTermsValidator.check(definition)))
                .isEqualTo(new Flawed(flaw));
    }

    private static void assertFlaw(Flaw flaw, KeyTerms terms) {
        assertThat(CertifiersFixture.reasonOf(() -> CertificateTermsValidator.check(terms, NOW)))
                .isEqualTo(new Flawed(flaw));
    }
}
