package org.tallystick.contract;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.TransactionSignature;

/**
 * The on-chain part of an attachment.
 *
 * @param terms its subject, depositor and retention class
 * @param root the Merkle root of its salted fields
 * @param custody the custodians' signatures over {@link #message}
 */
public record Deposit(
        DepositTerms terms, Hash root, @MaxItems(8) List<TransactionSignature> custody) {
    private static final String COMMITMENT_DOMAIN = "tallystick/attch";
    private static final int MAX_KIND_BYTES = 64;
    private static final int MAX_ORGANISATION_BYTES = 64;
    private static final int MAX_CLASS_NAME_BYTES = 32;

    /** Copies the list. */
    public Deposit {
        custody = List.copyOf(custody);
    }

    /** A retention class: the responsible organisation and the name declared in {@link Personal}. */
    public record DataClass(
            @MaxBytes(MAX_ORGANISATION_BYTES) String organisation,
            @MaxBytes(MAX_CLASS_NAME_BYTES) String name) {}

    /**
     * The deposit terms. They are part of the commitment, so the same bytes cannot be registered for another person or
     * organisation.
     *
     * @param kind the record name
     * @param dataClass the retention class
     * @param subject the data subject, who always has read access
     * @param depositor the only account that may reference the attachment in a call
     * @param replaces the commitment of the version being rectified
     * @param validUntil the registration deadline, inclusive
     */
    public record DepositTerms(
            @MaxBytes(MAX_KIND_BYTES) String kind,
            DataClass dataClass,
            AccountId subject,
            AccountId depositor,
            Optional<Hash> replaces,
            Instant validUntil) {
        /** SHA-256 of the record's encoding. */
        public Hash hash() {
            CanonicalWriter out = new CanonicalWriter(256)
                    .string("kind", kind, MAX_KIND_BYTES)
                    .string("organisation", dataClass.organisation(), MAX_ORGANISATION_BYTES)
                    .string("name", dataClass.name(), MAX_CLASS_NAME_BYTES)
                    .hash(subject.hash())
                    .hash(depositor.hash())
                    .u8(replaces.isPresent() ? 1 : 0);
            replaces.ifPresent(out::hash);
            return Sha256.hash(out.i64(validUntil.toEpochMilli()).toArray());
        }
    }

    /** The id of the attachment. */
    public Hash commitment() {
        return commitment(terms.hash(), root);
    }

    /** Computes an attachment id from the {@linkplain DepositTerms#hash() hash of its terms} and the Merkle root of its fields. */
    public static Hash commitment(Hash terms, Hash root) {
        return Sha256.hash(new CanonicalWriter(80)
                .raw(Bytes.utf8(COMMITMENT_DOMAIN))
                .hash(terms)
                .hash(root)
                .toArray());
    }

    /** Returns the message that a custodian signs to confirm that it stores the attachment. */
    public Bytes message(Hash chainId) {
        return Bytes.wrap(SigningDomain.CUSTODY.message(chainId, commitment()));
    }
}
