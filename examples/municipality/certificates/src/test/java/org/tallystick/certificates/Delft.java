package org.tallystick.certificates;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateIssuer.Request;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.Catalogue;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A test issuer with one kind and deterministic keys. */
final class Delft {
    static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    static final Instant ISSUED = day(1);
    static final Instant ENDS = day(100);
    static final Hash CHAIN = Sha256.hash(Bytes.utf8("a chain"));
    static final String ADDRESS = "https://delft.example/papers";
    static final String AUTHORITY = "Demo authority";
    static final P256Key PHONE = secret("phone");
    static final Challenge CHALLENGE = new Challenge("Verhuur De Sleutel", "n-0S6_WzA2Mj");
    static final Kind EXTRACT = new Kind(1, 1, extract("delft"));
    static final Map<String, String> VALUES = Map.of(
            "name", "Zoë Yılmaz-van der Meer",
            "birth_date", "2001-02-03",
            "address", "Oude Delft 183-B, 2611 HB Delft",
            "residents", "3");

    private Delft() {}

    static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    static P256Key secret(String name) {
        return P256Key.fromSeed(Sha256.hash(Bytes.utf8(name)).toBytes());
    }

    static P256Key secret(int key) {
        return secret("key " + key);
    }

    static Definition extract(String issuer) {
        List<Field> fields = List.of(
                Field.identifying("name", new Wording("Naam", "Name"), ValueType.TEXT),
                Field.identifying("birth_date", new Wording("Geboortedatum", "Date of birth"), ValueType.DATE),
                Field.of("address", new Wording("Adres", "Address"), ValueType.TEXT),
                Field.of("residents", new Wording("Bewoners", "Residents"), ValueType.NUMBER),
                Field.atLeast("adult", new Wording("18 jaar of ouder", "18 or older"), "birth_date", 18));
        Wording name = new Wording("Gemeente Delft", "Municipality of Delft");
        return new Definition(
                issuer, "extract", name, new Wording("Uittreksel", "Extract"), fields, Duration.ofDays(180));
    }

    static KeyTerms terms(int key, int untilDay, int expiresDay) {
        return new KeyTerms(
                "delft", secret(key).publicKey(), START, day(untilDay), day(expiresDay), ADDRESS, List.of());
    }

    /** A key as it is when just admitted. */
    static IssuerKey admitted(int number, KeyTerms terms) {
        return new IssuerKey(number, terms, terms.until(), Optional.empty(), 0, 0);
    }

    /** Signs for a year, and has a chain. */
    static IssuerKey key(int number) {
        return admitted(number, secret("authority").certify(AUTHORITY, terms(number, 365, 545)));
    }

    static IssuerKey stolen(IssuerKey key) {
        return new IssuerKey(key.number(), key.terms(), key.signsUntil(), Optional.of(day(2)), 0, 0);
    }

    static CertificateIssuer issuer(IssuerKey key) {
        return new CertificateIssuer(CHAIN, key, secret(key.number()));
    }

    static Request request(Map<String, String> values, Instant issuedAt, Instant validUntil) {
        return new Request(
                EXTRACT, values, Optional.of(PHONE.publicKey()), issuedAt.atZone(ZoneOffset.UTC), validUntil);
    }

    static Request request() {
        return request(VALUES, ISSUED, ENDS);
    }

    static Map<String, String> with(String field, String value) {
        Map<String, String> values = new HashMap<>(VALUES);
        values.put(field, value);
        return values;
    }

    static KeyStatus lists(IssuerKey key, int... revoked) {
        BitSet bits = new BitSet();
        IntStream.of(revoked).forEach(bits::set);
        Bytes all = Bytes.wrap(Arrays.copyOf(bits.toByteArray(), CertificateRecords.LIST_SIZE / 8));
        return new KeyStatus(
                key,
                IntStream.range(0, 4)
                        .mapToObj(page -> all.slice(page * 4_096, 4_096))
                        .toList(),
                List.of());
    }

    static CertificateRegistrySnapshot knowledge(KeyStatus... keys) {
        return CertificateRegistrySnapshot.trusting(CHAIN, 7, ISSUED, new Catalogue(List.of(EXTRACT), List.of(keys)));
    }
}
