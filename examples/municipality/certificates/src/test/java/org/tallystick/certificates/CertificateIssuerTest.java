package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateIssuer.Request;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class CertificateIssuerTest {
    private final IssuerKey key = Delft.key(1);
    private final CertificateIssuer issuer = Delft.issuer(key);

    @Test
    void theSameValuesNeverGiveTheSameFingerprint() {
        assertThat(issuer.issue(0, Delft.request()).fingerprint())
                .isNotEqualTo(issuer.issue(0, Delft.request()).fingerprint());
    }

    @Test
    void keysAndIndexesFollowFromTheSeedInEveryVersion() {
        assertThat(Delft.secret(1).publicKey().toHex())
                .isEqualTo("028865127e6cee882687b6a3e7b0c93fb4323197330d5d02ee95505a3afa009491");
        assertThat(List.of(issuer.indexOf(0), issuer.indexOf(1), issuer.indexOf(2)))
                .containsExactly(68283, 115699, 96060);
        assertThat(issuer.issue(2, Delft.request()).index()).isEqualTo(issuer.indexOf(2));
    }

    @Test
    void aDerivedClaimIsAsOfTheDateInTheIssuersZone() {
        Instant lateEvening = Instant.parse("2027-01-02T23:30:00Z");
        ZonedDateTime afterMidnight = lateEvening.atZone(ZoneOffset.ofHours(1));
        Request request = new Request(
                Delft.EXTRACT, Delft.with("birth_date", "2009-01-03"), Optional.empty(), afterMidnight, Delft.ENDS);

        CertificateVerdict verdict =
                Delft.knowledge(Delft.lists(key)).check(issuer.issue(0, request).paper(), lateEvening);

        assertThat(verdict.shown().orElseThrow().values()).containsEntry("adult", "true");
    }

    @Test
    void itSignsNothingThatACheckerWouldReject() {
        Instant latest = issuer.latestEnd(Delft.EXTRACT, Delft.ISSUED);
        ZonedDateTime now = Delft.ISSUED.atZone(ZoneOffset.UTC);
        List<Request> wrong = List.of(
                Delft.request(Delft.VALUES, Delft.ISSUED, latest.plusSeconds(1)),
                Delft.request(Delft.VALUES, Delft.ISSUED, Delft.ISSUED.plusMillis(999)),
                new Request(new Kind(2, 1, Delft.extract("gouda")), Delft.VALUES, Optional.empty(), now, Delft.ENDS),
                new Request(Delft.EXTRACT, Delft.VALUES, Optional.of(Bytes.wrap(new byte[33])), now, Delft.ENDS));

        assertThat(latest).isEqualTo(Delft.day(181));
        wrong.forEach(request -> assertThatIllegalArgumentException().isThrownBy(() -> issuer.issue(0, request)));
        assertThatIllegalStateException()
                .isThrownBy(() -> issuer.issue(0, Delft.request(Delft.VALUES, Delft.day(366), Delft.day(367))));
        assertThatIllegalStateException()
                .isThrownBy(() -> Delft.issuer(Delft.stolen(key)).issue(0, Delft.request()));
    }

    @Test
    void itSignsNothingThatNoQrCodeHolds() {
        Wording words = new Wording("a", "a");
        List<Field> fields = IntStream.range(0, 9)
                .mapToObj(i -> Field.of("f" + i, words, ValueType.TEXT))
                .toList();
        Kind large = new Kind(2, 1, new Definition("delft", "large", words, words, fields, Duration.ofDays(100)));
        Map<String, String> values = fields.stream().collect(Collectors.toMap(Field::name, field -> "x".repeat(255)));
        Request request = new Request(large, values, Optional.empty(), Delft.ISSUED.atZone(ZoneOffset.UTC), Delft.ENDS);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> issuer.issue(0, request))
                .withMessageContaining("QR code");
    }

    @Test
    void itNeedsTheSecretOfItsKey() {
        assertThatIllegalArgumentException().isThrownBy(() -> new CertificateIssuer(Delft.CHAIN, key, Delft.secret(2)));
    }

    @Test
    void aSuccessorSignsTheListOfAStolenKeyButNotTheOtherWayRound() throws Exception {
        KeyStatus stolen = Delft.lists(Delft.stolen(key));
        KeyStatus next = Delft.lists(Delft.key(2), 5);
        CertificateRegistrySnapshot knowledge = Delft.knowledge(stolen, next);
        CertificateIssuer successor = Delft.issuer(next.key());
        Instant now = Delft.day(3);

        assertThat(knowledge.isRevokedForWallets(successor.statusListToken(stolen, now), 1, 4, now))
                .isTrue();
        assertThat(knowledge.isRevokedForWallets(successor.statusListToken(next, now), 2, 4, now))
                .isFalse();
        assertThat(knowledge.isRevokedForWallets(successor.statusListToken(next, now), 2, 5, now))
                .isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Delft.issuer(stolen.key()).statusListToken(next, now));
        String thiefs = issuer.statusListToken(Delft.lists(next.key()), now);
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> knowledge.isRevokedForWallets(thiefs, 2, 5, now));
    }

    @Test
    void aTokenCountsForItsOwnListAndDayOnly() {
        CertificateRegistrySnapshot knowledge = Delft.knowledge(Delft.lists(key), Delft.lists(Delft.key(2)));
        String token = issuer.statusListToken(Delft.lists(key), Delft.day(3));
        String spoiled = token.substring(0, token.lastIndexOf('.') + 1) + Jws.base64(Delft.PHONE.sign(Bytes.EMPTY));
        List<ThrowingCallable> wrong = List.of(
                () -> knowledge.isRevokedForWallets(token, 2, 0, Delft.day(3)),
                () -> knowledge.isRevokedForWallets(token, 3, 0, Delft.day(3)),
                () -> knowledge.isRevokedForWallets(token, 1, 0, Delft.day(4)),
                () -> knowledge.isRevokedForWallets(spoiled, 1, 0, Delft.day(3)));

        wrong.forEach(
                call -> assertThatExceptionOfType(MalformedException.class).isThrownBy(call));
    }

    @Test
    void typeMetadataLabelsEveryFieldInBothLanguages() throws Exception {
        JsonNode metadata = JsonText.parse(CertificateIssuer.typeMetadata(Delft.ADDRESS, Delft.EXTRACT));

        assertThat(Jws.member(metadata, "vct").text()).isEqualTo(Delft.ADDRESS + "/kinds/1");
        assertThat(JsonText.compact(
                        JsonText.valueOf(Jws.member(metadata, "claims").list(5).get(0))))
                .isEqualTo("{\"path\":[\"name\"],\"display\":[{\"locale\":\"nl\",\"label\":\"Naam\"},"
                        + "{\"locale\":\"en\",\"label\":\"Name\"}],\"mandatory\":true,\"sd\":\"always\"}");
    }
}
