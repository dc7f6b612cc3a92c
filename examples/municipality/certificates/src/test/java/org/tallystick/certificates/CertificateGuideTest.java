package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateIssuer.Request;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyOf;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.KindOf;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** Issues and verifies certificates. {@code docs/certificate-formats.md} shows parts of this code. */
@Tag("slow")
class CertificateGuideTest {
    private final ContractTestHarness harness = new ContractTestHarness(new Certificates());
    private final ApprovalsContract.Office office = new ApprovalsContract.Office("officer", "delft");
    private final AccountId service = harness.grant(harness.account("service"), Certificates.REVOKER, "delft");
    private final Hash chainId = ContractTestHarness.CHAIN;
    private final P256Key phone = P256Key.generate();
    private final Bytes seed = Sha256.hash(Bytes.utf8("for a test only")).toBytes();
    private final Instant now = harness.now();

    @Test
    void fromDefiningToRevoking() throws Exception {
        harness.grant(office.account(), Certificates.CERTIFIER, "delft");
        Kind kind = define();
        IssuedCertificate certificate = issue(admit(), kind, 0);
        CertificateRegistrySnapshot knowledge = knowledge();

        Challenge challenge = Challenge.fresh("Verhuur De Sleutel");
        String chosen = CertificateHolder.show(certificate.paper(), kind, Set.of("adult"));
        String answer = CertificateHolder.answer(chosen, phone, challenge, now);
        CertificateVerdict verdict = knowledge.check(answer, now, challenge);

        assertThat(verdict.isValid()).isTrue();
        assertThat(verdict.shown().orElseThrow().values()).isEqualTo(Map.of("adult", "true"));
        harness.call(service, new Revoke(certificate.key(), certificate.index()));
        assertThat(knowledge().check(certificate.sdJwt(), now).status()).isEqualTo(Status.REVOKED);
    }

    private Kind define() throws ContractRevert {
        List<Field> fields = List.of(
                Field.identifying("name", new Wording("Naam", "Name"), ValueType.TEXT),
                Field.identifying("birth_date", new Wording("Geboortedatum", "Date of birth"), ValueType.DATE),
                Field.atLeast("adult", new Wording("18 jaar of ouder", "18 or older"), "birth_date", 18));
        Wording town = new Wording("Gemeente Delft", "Municipality of Delft");
        Wording title = new Wording("Uittreksel", "Extract");
        Define define = new Define(new Definition("delft", "extract", town, title, fields, Duration.ofDays(180)));
        return harness.query(new KindOf(harness.order(office, define))).orElseThrow();
    }

    private IssuerKey admit() throws ContractRevert {
        P256Key secret = P256Key.fromSeed(seed);
        Instant until = now.plus(Duration.ofDays(365));
        Instant expires = until.plus(Duration.ofDays(180));
        AdmitKey admit = new AdmitKey(
                new KeyTerms("delft", secret.publicKey(), now, until, expires, "https://delft.example", List.of()));
        return harness.query(new KeyOf(harness.order(office, admit))).orElseThrow();
    }

    private IssuedCertificate issue(IssuerKey key, Kind kind, int serial) {
        P256Key secret = P256Key.fromSeed(seed);
        CertificateIssuer issuer = new CertificateIssuer(chainId, key, secret);
        Map<String, String> values = Map.of("name", "Eva de Wit", "birth_date", "2001-02-03");
        ZonedDateTime today = now.atZone(ZoneId.of("Europe/Amsterdam"));
        Request request = new Request(kind, values, Optional.of(phone.publicKey()), today, issuer.latestEnd(kind, now));
        IssuedCertificate certificate = issuer.issue(serial, request);
        assertThat(certificate.index()).isEqualTo(issuer.indexOf(serial));
        return certificate;
    }

    private CertificateRegistrySnapshot knowledge() throws ContractRevert {
        return CertificateRegistrySnapshot.trusting(
                chainId, harness.nextHeight(), harness.now(), harness.query(new Everything()));
    }
}
