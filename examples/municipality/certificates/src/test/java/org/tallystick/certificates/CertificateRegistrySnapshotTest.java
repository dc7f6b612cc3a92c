package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateVerdict.Shown;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.testkit.ContractTestHarness;

@Tag("slow")
class CertificateRegistrySnapshotTest {
    private final IssuerKey key = Delft.key(1);
    private final IssuedCertificate certificate = Delft.issuer(key).issue(0, Delft.request());
    private final CertificateRegistrySnapshot knowledge = Delft.knowledge(Delft.lists(key));

    @Test
    void everyCaseGetsItsVerdict() throws Exception {
        ContractTestHarness harness = new ContractTestHarness(new Certificates());
        CheckCases cases = new CheckCases(ContractTestHarness.CHAIN);
        harness.advanceTo(Delft.START);
        harness.decide(CheckCases.setupCalls());
        harness.advanceTo(Delft.day(40));
        harness.decide(cases.later());
        CertificateRegistrySnapshot known = CertificateRegistrySnapshot.trusting(
                ContractTestHarness.CHAIN, 9, harness.now(), harness.query(new Everything()));

        List<CheckCase> all = cases.all();

        all.forEach(each -> each.assertHolds(known));
        assertThat(all.stream().map(CheckCase::status).distinct()).containsExactlyInAnyOrder(Status.values());
    }

    @Test
    void aVerdictSaysForWhomAndAsOfWhen() {
        Map<String, String> values = Delft.with("adult", "true");
        Shown shown = new Shown(Delft.EXTRACT, Delft.ISSUED, Delft.ENDS, values, Subject.NAMED, false);

        for (String text : List.of(certificate.paper(), certificate.sdJwt())) {
            CertificateVerdict verdict = knowledge.check(text, Delft.day(2));
            assertThat(verdict).isEqualTo(new CertificateVerdict(Status.VALID, 7, Delft.ISSUED, Optional.of(shown)));
            assertThat(verdict.shown().orElseThrow().values().keySet())
                    .containsExactly("name", "birth_date", "address", "residents", "adult");
            assertThat(verdict + " " + certificate + Delft.request()).doesNotContain("Zoë", "2001", "TSC:");
        }
    }

    @Test
    void noChangedOrShortenedTextIsValid() throws Exception {
        IssuerKey withoutChain = Delft.admitted(1, Delft.terms(1, 365, 545));
        IssuedCertificate small = Delft.issuer(withoutChain).issue(0, Delft.request());
        for (String whole : List.of(small.paper(), small.sdJwt())) {
            String text = CertificateHolder.answer(
                    CertificateHolder.show(whole, Delft.EXTRACT, Set.of("adult")),
                    Delft.PHONE,
                    Delft.CHALLENGE,
                    Delft.ISSUED);
            assertThat(knowledge.check(text, Delft.ISSUED, Delft.CHALLENGE).isValid())
                    .isTrue();
            for (int at = 0; at < text.length(); at += 4) { // a step that meets each place of a group of Base45
                String changed = text.substring(0, at) + (text.charAt(at) == '1' ? '2' : '1') + text.substring(at + 1);
                for (String spoiled : List.of(changed, text.substring(0, at))) {
                    assertThat(knowledge
                                    .check(spoiled, Delft.ISSUED, Delft.CHALLENGE)
                                    .isValid())
                            .as(spoiled)
                            .isFalse();
                }
            }
        }
    }

    @Test
    void nonsenseIsUnreadableAtAnyTime() {
        List<String> texts =
                List.of("TSC:", "~", "..~", "e30.e30.~", "W10.W10.~", "\ud800.\0.~", "TSC:" + "0".repeat(40_000));
        for (String text : texts) {
            assertThat(knowledge.check(text, Instant.MAX).status()).isEqualTo(Status.UNREADABLE);
        }
        assertThat(knowledge.check(certificate.paper(), Instant.MAX).status()).isEqualTo(Status.EXPIRED);
        assertThat(knowledge.check(certificate.paper(), Instant.MIN).status()).isEqualTo(Status.VALID);
    }
}
