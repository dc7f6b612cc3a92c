package org.tallystick.certificates.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The calls, queries, events and revert reasons of {@link Certificates}. */
public final class CertificateRecords {
    /** The size of a key's status list, and thus the maximum number of certificates per key. */
    public static final int LIST_SIZE = 131_072;

    /** The maximum number of fields in a kind. */
    public static final int MAX_FIELDS = 16;

    /** The maximum number of fingerprints in one {@link Vouch}. */
    public static final int MAX_VOUCHED = 250;

    private CertificateRecords() {}

    /** A display name in Dutch and English. */
    public record Wording(
            @Published @MaxBytes(80) String nl,
            @Published @MaxBytes(80) String en) {}

    /** The type of a field's value. */
    public enum ValueType {
        /** One line of at most 255 bytes. */
        TEXT,
        /** As in 2001-12-31. */
        DATE,
        /** An integer of at most 15 digits. */
        NUMBER,
        /** {@code true} or {@code false}. */
        YES_NO
    }

    /** An age predicate: whether the date in another field is at least this many years (1 to 150) before the day of issue. */
    public record Age(@Published @MaxBytes(32) String field, int years) {}

    /**
     * A field of a kind. The certificate holder can disclose or hide each field individually.
     *
     * @param name lower-case letters, digits and '_', starting with a letter; not a reserved JWT claim
     * @param label the display name
     * @param type the type of its value
     * @param identifies whether a verifier compares it with an identity card
     * @param age present for a claim derived at issuance; the type is then {@link ValueType#YES_NO}
     */
    public record Field(
            @Published @MaxBytes(32) String name,
            Wording label,
            ValueType type,
            boolean identifies,
            Optional<Age> age) {
        /** Creates a field whose value is supplied by the issuer. */
        public static Field of(String name, Wording label, ValueType type) {
            return new Field(name, label, type, false, Optional.empty());
        }

        /** Creates an issuer-supplied field that identifies the subject. */
        public static Field identifying(String name, Wording label, ValueType type) {
            return new Field(name, label, type, true, Optional.empty());
        }

        /** A derived claim such as "18 or older", which lets the holder hide the date. */
        public static Field atLeast(String name, Wording label, String dateField, int years) {
            return new Field(name, label, ValueType.YES_NO, false, Optional.of(new Age(dateField, years)));
        }
    }

    /**
     * The schema of a certificate kind.
     *
     * @param issuer the organisation, as the scope of its roles
     * @param name the same in all versions; spelled as the name of a field
     * @param issuerName what the issuer calls itself. Only {@code issuer} is granted by the governors, so show both
     * @param title such as "Extract from the register of residents"
     * @param fields at least two, so that a fingerprint has 32 bytes of salt
     * @param longest the longest validity, from a minute to 36,600 days
     */
    public record Definition(
            @Published @MaxBytes(64) String issuer,
            @Published @MaxBytes(32) String name,
            Wording issuerName,
            Wording title,
            @MaxItems(MAX_FIELDS) List<Field> fields,
            Duration longest) {}

    /** An immutable version of a certificate kind. Certificates reference it by number. Numbers and versions start at 1. */
    public record Kind(int number, int version, Definition definition) {}

    /** A DER-encoded X.509 certificate. */
    public record X509(@MaxBytes(2048) Bytes der) {}

    /**
     * The terms of an organisation's certificate signing key.
     *
     * @param issuer the organisation, identified by the scope of its roles
     * @param publicKey a compressed P-256 point
     * @param from the start of the signing period, inclusive
     * @param until the end of the signing period, inclusive
     * @param expires the time from which no certificate signed with this key is valid; after {@code until}
     * @param address where wallets fetch status lists and type metadata: an HTTPS URL (HTTP on loopback) without a trailing '/'
     * @param chain the X.509 chain for wallets, leaf first and without the root; may be empty
     */
    public record KeyTerms(
            @Published @MaxBytes(64) String issuer,
            @MaxBytes(33) Bytes publicKey,
            Instant from,
            Instant until,
            Instant expires,
            @Published @MaxBytes(200) String address,
            @MaxItems(3) List<X509> chain) {}

    /**
     * An admitted key.
     *
     * @param number the key number, starting at 1
     * @param terms the terms at admission
     * @param signsUntil the end of the signing period or, if earlier, when the key was retired or reported stolen
     * @param stolen when the key was reported stolen
     * @param revoked the number of bits set in its status list
     * @param vouched the number of fingerprints that the issuer has vouched for
     */
    public record IssuerKey(
            int number, KeyTerms terms, Instant signsUntil, Optional<Instant> stolen, int revoked, int vouched) {
        /** Whether the key may sign at a time, compared in whole seconds. Ignores theft reports. */
        public boolean signsAt(Instant moment) {
            long second = moment.getEpochSecond();
            return terms.from().getEpochSecond() <= second && second <= signsUntil.getEpochSecond();
        }
    }

    /** How many kinds and keys exist, and when that was last confirmed. Keys that had expired by then have no lists. */
    public record Head(int kinds, int keys, Instant at) {}

    /** Identifies a zero-based page of a key's status list or vouchers. */
    public record PageId(int key, int page) {}

    /** Fingerprints of certificates that remain valid although their key was stolen. */
    public record Vouchers(List<Hash> fingerprints) {}

    /** The name shared by all versions of a kind. */
    public record KindName(
            @Published @MaxBytes(64) String issuer,
            @Published @MaxBytes(32) String name) {}

    /** A public key used as a table key. */
    public record Point(@MaxBytes(33) Bytes publicKey) {}

    /** An account and role, used to track consumption of the role's allowance. */
    public record Mandate(
            AccountId account, @Published @MaxBytes(16) String role) {}

    /**
     * A key with its status list and vouchers. Both are empty and meaningless once the key has expired.
     *
     * @param key the key's current state
     * @param statusPages {@link #LIST_SIZE} consecutive bits, least significant bit of each byte first
     * @param vouchers the pages of vouchers
     */
    public record KeyStatus(IssuerKey key, List<Bytes> statusPages, List<Vouchers> vouchers) {
        /** Returns whether an index (0 to {@link #LIST_SIZE}, exclusive) is revoked. Must not be called for a key without lists. */
        public boolean isRevoked(int index) {
            Bytes page = statusPages.get(index / CertificateTables.PAGE_BITS);
            return (page.get(index % CertificateTables.PAGE_BITS / 8) & (1 << (index % 8))) != 0;
        }

        /** Whether the issuer has vouched for a certificate. */
        public boolean isVouched(Hash fingerprint) {
            for (Vouchers page : vouchers) {
                if (page.fingerprints().contains(fingerprint)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The trust registry that a verifier needs: the kinds and the keys, each ordered by number. */
    public record Catalogue(List<Kind> kinds, List<KeyStatus> keys) {
        /** Looks up a kind by number. */
        public Optional<Kind> kind(int number) {
            return number < 1 || number > kinds.size() ? Optional.empty() : Optional.of(kinds.get(number - 1));
        }

        /** Looks up a key by number. */
        public Optional<KeyStatus> key(int number) {
            return number < 1 || number > keys.size() ? Optional.empty() : Optional.of(keys.get(number - 1));
        }
    }

    /** An order defines a kind or its next version, and returns its number. Existing certificates are unaffected. */
    public record Define(Definition definition) implements Call<Integer> {}

    /** An order registers a key that was never registered before, and returns its number. */
    public record AdmitKey(KeyTerms terms) implements Call<Integer> {}

    /** Retires a key so that it can no longer sign. Existing certificates remain valid. */
    public record RetireKey(int key) implements Call<Void> {}

    /** Permanently invalidates everything that a key has signed, regardless of date. See {@link Vouch}. */
    public record ReportStolen(int key) implements Call<Void> {}

    /** An order keeps certificates of a stolen key valid. Take the fingerprints from the issuer's own records only. */
    public record Vouch(int key, @MaxItems(MAX_VOUCHED) List<Hash> fingerprints) implements Call<Void> {}

    /** Permanently revokes a certificate. Idempotent. */
    public record Revoke(int key, int index) implements Call<Void> {}

    /**
     * Triggers a block, so that an idle ledger's registry snapshot has a recent time and omits expired lists. Any account may
     * call it.
     */
    public record Refresh() implements Call<Void> {}

    /** Returns the catalogue. The proof of this query is a verifier's registry snapshot. */
    public record Everything() implements Query<Catalogue> {}

    /** Looks up a kind by number. */
    public record KindOf(int kind) implements Query<Optional<Kind>> {}

    /** The newest version of a kind. */
    public record LatestOf(KindName name) implements Query<Optional<Kind>> {}

    /** Looks up a key by number. */
    public record KeyOf(int key) implements Query<Optional<IssuerKey>> {}

    /** The number under which a public key was admitted. */
    public record NumberOf(Point point) implements Query<Optional<Integer>> {}

    /** A kind, or a version of one, was defined. */
    public record Defined(int kind, KindName name, int version) implements Event {}

    /** A key was admitted. */
    public record KeyAdmitted(
            int key, @Published @MaxBytes(64) String issuer) implements Event {}

    /** A key was retired. */
    public record KeyRetired(int key) implements Event {}

    /** A key was reported stolen. */
    public record KeyStolen(int key) implements Event {}

    /** The issuer has vouched for a number of certificates. */
    public record Vouched(int key, int count) implements Event {}

    /** A certificate was revoked. */
    public record Revoked(int key, int index) implements Event {}

    /** Validation errors in a definition or a key's terms. */
    public enum Flaw {
        /** The issuer is empty. */
        ISSUER,
        /** A name is malformed, reserved or duplicated. */
        NAME,
        /** A label is empty or contains a control character. */
        WORDING,
        /** There are fewer than two fields. */
        FIELDS,
        /** A derived claim has no date field, an invalid number of years or type, or is marked as identifying. */
        AGE,
        /** The maximum validity period is out of range. */
        VALIDITY,
        /** The public key is not a compressed point. */
        PUBLIC_KEY,
        /** The times are out of order, already past, or after the year 9999. */
        TIMES,
        /** The address is not a plain HTTPS URL. */
        ADDRESS
    }

    /** A definition or a key's terms failed validation. */
    public record Flawed(Flaw flaw) implements Reason {}

    /** No key has this number. */
    public record NoKey(int key) implements Reason {}

    /** The public key was already admitted under this number. */
    public record KnownKey(int key) implements Reason {}

    /** The key and all its certificates have expired. */
    public record KeyExpired(int key) implements Reason {}

    /** Vouching is allowed only for certificates signed with a stolen key. */
    public record NotStolen(int key) implements Reason {}

    /** The index is outside the status list. */
    public record NoIndex(int index) implements Reason {}

    /** The catalogue would no longer fit in one proof. Expiring keys free capacity. */
    public record CatalogueFull() implements Reason {}
}
