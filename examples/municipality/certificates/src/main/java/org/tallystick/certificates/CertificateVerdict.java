package org.tallystick.certificates;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.certificates.contract.CertificateRecords.Kind;

/**
 * The result of verifying a certificate. It holds as of a block and omits later revocations, so always display that time.
 *
 * @param status valid, or the reason for rejection
 * @param height the block height of the verifier's registry snapshot
 * @param asOf the time of that block
 * @param shown present if the claims are authentic: when valid, revoked, not yet valid, or expired before its key
 */
public record CertificateVerdict(Status status, long height, Instant asOf, Optional<Shown> shown) {
    /** Valid, or the first failed check. See {@code docs/certificate-formats.md} for the order of checks. */
    public enum Status {
        /** Signed by an admitted key within its terms, not revoked, and within its validity period. */
        VALID,
        /** The text is not a certificate, or is corrupt. */
        UNREADABLE,
        /** Its key or kind is unknown: it is newer than the snapshot, from another ledger, or fabricated. */
        UNKNOWN,
        /** Not signed by the issuer. */
        FORGED,
        /** The signing key was stolen, and the issuer has not vouched for this certificate. */
        KEY_STOLEN,
        /** It violates the key's terms: signed at another time, valid for too long, or not matching its kind. */
        OUTSIDE_TERMS,
        /** Revoked by the issuer. */
        REVOKED,
        /** Its time of issue is in the future. */
        NOT_YET_VALID,
        /** It or its key has expired. */
        EXPIRED,
        /** The challenge was not signed with the subject's key. */
        NOT_THE_HOLDER
    }

    /** How the bearer is bound to the certificate's subject. */
    public enum Subject {
        /** The bearer has signed the challenge with the subject's key. */
        PROVEN,
        /** All identifying fields are disclosed. Compare them with an identity card. */
        NAMED,
        /** Ownership is not established: the certificate may belong to someone else. */
        NOT_SHOWN
    }

    /**
     * The issuer's claims that the holder has disclosed.
     *
     * @param kind has the issuer, the title and the labels
     * @param issuedAt also the moment as of which derived answers hold
     * @param validUntil the first second at which it is not valid
     * @param values by name, in the order of the kind. They are an issuer's text: escape them for a page or a terminal
     * @param subject what ties the bearer to it
     * @param vouched whether its key was stolen, and the issuer has vouched for it since
     */
    public record Shown(
            Kind kind,
            Instant issuedAt,
            Instant validUntil,
            Map<String, String> values,
            Subject subject,
            boolean vouched) {
        /** Copies the values, preserving their order. */
        public Shown {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        /** Omits personal data. */
        @Override
        public String toString() {
            return "Shown[kind=" + kind.number() + ", fields=" + values.keySet() + ", subject=" + subject + "]";
        }
    }

    /** Returns whether the certificate is valid. For whether it belongs to the bearer, see {@link Shown#subject}. */
    public boolean isValid() {
        return status == Status.VALID;
    }
}
