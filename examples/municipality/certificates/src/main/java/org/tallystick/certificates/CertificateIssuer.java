package org.tallystick.certificates;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.codec.JsonText;
import org.tallystick.crypto.RandomBytes;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Signs certificates, and the documents that wallets fetch, with one registered key. Sends nothing to the ledger. Immutable and
 * thread-safe. Create a new instance when the key's on-chain record changes.
 */
public final class CertificateIssuer {
    /** Capacity of the largest QR code at level M, minus 96 characters for the holder's signature. */
    private static final int MAX_PAPER_LENGTH = 3_391 - 96;

    private static final Duration STATUS_LIST_TTL = Duration.ofMinutes(15);
    private static final Duration STATUS_LIST_VALIDITY = Duration.ofDays(1);

    private final Hash chainId;
    private final IssuerKey key;
    private final P256Key secret;
    private final IndexPermutation indexes;

    /**
     * The content of a certificate to be issued.
     *
     * @param kind as the ledger has it
     * @param values by name, for every field that is no derived answer
     * @param holder the public key of the subject's phone (SEC 1, compressed or not); empty for one that is only printed
     * @param issuedAt now, in the zone whose date counts for answers such as "18 or older"
     * @param validUntil at most {@link #latestEnd}
     */
    public record Request(
            Kind kind, Map<String, String> values, Optional<Bytes> holder, ZonedDateTime issuedAt, Instant validUntil) {
        /** Copies the values. */
        public Request {
            values = Map.copyOf(values);
        }

        /** Omits personal data. */
        @Override
        public String toString() {
            return "Request[kind=" + kind.number() + "]";
        }
    }

    /**
     * An issuer for a key of a ledger.
     *
     * @param key the result of {@code KeyOf}
     * @throws IllegalArgumentException when the secret, or the first certificate of the key's chain, is of another key
     */
    public CertificateIssuer(Hash chainId, IssuerKey key, P256Key secret) {
        List<X509> chain = key.terms().chain();
        if (!key.terms().publicKey().equals(secret.publicKey())) {
            throw new IllegalArgumentException("the secret is not that of key " + key.number());
        }
        if (!chain.isEmpty() && !KeyDocuments.isOf(chain.get(0), secret.publicKey())) {
            throw new IllegalArgumentException(
                    "the chain of key " + key.number() + " does not begin with its own certificate");
        }
        this.chainId = chainId;
        this.key = key;
        this.secret = secret;
        this.indexes = new IndexPermutation(secret.derive("indexes"));
    }

    /** Returns the latest expiry of a certificate issued at the given time, as limited by its kind and the key's expiry. */
    public Instant latestEnd(Kind kind, Instant issuedAt) {
        return CertificateHeader.latestExpiry(key, kind.definition(), issuedAt);
    }

    /**
     * Returns the status list index for a serial number.
     *
     * @throws IllegalArgumentException if the number is negative or not less than {@code Certificates.LIST_SIZE}
     */
    public int indexOf(int serial) {
        return indexes.indexOf(serial);
    }

    /**
     * Signs a certificate in both formats, with fresh salts.
     *
     * @param serial this key's next number, from 0. Store it as used before the certificate leaves: two certificates with one
     *     number can only be revoked together. Gaps do no harm
     * @throws IllegalArgumentException when the request does not fit its kind or this key; the message repeats no value
     * @throws IllegalStateException when the key is stolen, or does not sign at that time
     */
    public IssuedCertificate issue(int serial, Request request) {
        CertificateHeader header = headerOf(serial, request);
        Definition definition = request.kind().definition();
        List<String> values = FieldValues.complete(
                definition, request.values(), request.issuedAt().toLocalDate());
        List<PaperCode.Part> parts = new ArrayList<>();
        List<String> disclosures = new ArrayList<>();
        for (int position = 0; position < values.size(); position++) {
            parts.add(new PaperCode.ShownPart(salt(), values.get(position)));
            disclosures.add(WalletCode.disclosure(salt(), definition.fields().get(position), values.get(position)));
        }
        PaperCode paper = PaperCode.sign(secret, chainId, header, parts);
        String text = paper.text();
        if (text.length() > MAX_PAPER_LENGTH) {
            throw new IllegalArgumentException(
                    "the values are too long for a QR code; together they can have about 1,700 bytes");
        }
        Hash fingerprint = paper.fingerprint(chainId).orElseThrow();
        String sdJwt = WalletCode.sign(secret, key, header, disclosures);
        return new IssuedCertificate(key.number(), header.index(), header.validUntil(), fingerprint, text, sdJwt);
    }

    private CertificateHeader headerOf(int serial, Request request) {
        Instant issuedAt = Instant.ofEpochSecond(request.issuedAt().toEpochSecond());
        if (key.stolen().isPresent() || !key.signsAt(issuedAt)) {
            throw new IllegalStateException("key " + key.number() + " is stolen, or does not sign at " + issuedAt);
        }
        Instant validUntil = Instant.ofEpochSecond(request.validUntil().getEpochSecond());
        Optional<Bytes> holder = request.holder().map(CertificateIssuer::compressed);
        CertificateHeader header = new CertificateHeader(
                key.number(), request.kind().number(), indexOf(serial), issuedAt, validUntil, holder);
        if (!header.isWithin(key, request.kind().definition())) {
            throw new IllegalArgumentException("the kind must be one of "
                    + key.terms().issuer() + ", and the certificate must end after its issue and no later than "
                    + latestEnd(request.kind(), issuedAt));
        }
        return header;
    }

    private static Bytes compressed(Bytes publicKey) {
        return Es256.compressed(publicKey)
                .orElseThrow(() -> new IllegalArgumentException("the holder's key is not a P-256 point"));
    }

    private Bytes salt() {
        byte[] salt = new byte[PaperCode.SALT_BYTES];
        RandomBytes.fill(salt);
        return Bytes.wrap(salt);
    }

    /**
     * Returns a key's Status List Token, to be served at {@code ADDRESS/status/KEY} as {@code application/statuslist+jwt}.
     * Wallets may cache it for 15 minutes, and it expires after a day. It revokes all certificates of a stolen or expired key.
     *
     * @param list from a present catalogue: of this key, or of another one of this issuer, whose secret may be gone
     * @throws IllegalArgumentException when the list is another issuer's, or this key is stolen and the list is not its own
     */
    public String statusListToken(KeyStatus list, Instant now) {
        IssuerKey listed = list.key();
        if (!maySignList(key, listed)) {
            throw new IllegalArgumentException(
                    "key " + key.number() + " cannot sign the status list of key " + listed.number());
        }
        Map<String, Object> payload = JsonText.object(
                "iss", listed.terms().address(),
                "sub", WalletCode.statusUrl(listed.terms().address(), listed.number()),
                "iat", now.getEpochSecond(),
                "exp", now.plus(STATUS_LIST_VALIDITY).getEpochSecond(),
                "ttl", STATUS_LIST_TTL.toSeconds(),
                "status_list", TokenStatusList.of(list).toJson());
        return Jws.sign(secret, TokenStatusList.TYPE, WalletCode.keyHeader(key), payload);
    }

    /** A stolen key may sign its own list, which revokes everything, so that wallets need not wait for its successor. */
    static boolean maySignList(IssuerKey signer, IssuerKey listed) {
        boolean isColleague = signer.stolen().isEmpty()
                && signer.terms().issuer().equals(listed.terms().issuer());
        return isColleague || signer.number() == listed.number();
    }

    /**
     * Returns a kind's type metadata as JSON, which wallets use for labels.
     *
     * @param address the address of the issuer's keys; serve the result at {@code ADDRESS/kinds/KIND}
     */
    public static String typeMetadata(String address, Kind kind) {
        Definition definition = kind.definition();
        List<Map<String, Object>> claims = definition.fields().stream()
                .map(field -> JsonText.object(
                        "path",
                        List.of(field.name()),
                        "display",
                        display("label", field.label()),
                        "mandatory",
                        true,
                        "sd",
                        "always"))
                .toList();
        return JsonText.print(JsonText.object(
                "vct", WalletCode.typeUrl(address, kind.number()),
                "name", definition.title().en(),
                "display", display("name", definition.title()),
                "claims", claims));
    }

    private static List<Map<String, Object>> display(String member, Wording wording) {
        return List.of(
                JsonText.object("locale", "nl", member, wording.nl()),
                JsonText.object("locale", "en", member, wording.en()));
    }
}
