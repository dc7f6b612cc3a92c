package org.tallystick.certificates;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contracts.certificate.CertificateRecords.Kind;

/**
 * The result of checking a certificate. It is true as of a block: a later revocation is not in it, so always say that time.
 *
 * @param status valid, or why not
 * @param height of the block that the checker's knowledge is from
 * @param asOf the time of that block
 * @param shown present if the issuer has really said it: when valid, revoked, not yet valid, or expired before its key
 */
public record CertificateVerdict(Status status, long height, Instant asOf, Optional<Shown> shown) {
    /** Valid, or the first reason why not; {@code docs/reference/certificates.md} has the order. */
    public enum Status {
        /** Signed by an admitted key within its terms, not revoked, and within its validity. */
        VALID,
        /** The text is no certificate, or is damaged. */
        UNREADABLE,
        /** Its key or kind is not known: it is newer than the knowledge, of another ledger, or made up. */
        UNKNOWN,
        /** The issuer has not signed this. */
        FORGED,
        /** Its key was stolen, and the issuer has not vouched for it. */
        KEY_STOLEN,
        /** The key has signed what it was not admitted for: at another time, for too long, or not of the kind. */
        OUTSIDE_TERMS,
        /** The issuer has revoked it. */
        REVOKED,
        /** Its time of issue is still to come. */
        NOT_YET_VALID,
        /** It has ended, or its key has. */
        EXPIRED,
        /** The challenge was not answered with the subject's key. */
        NOT_THE_HOLDER
    }

    /** What ties the bearer to the person whom the certificate is about. */
    public enum Subject {
        /** The bearer has answered the challenge with the subject's key. */
        PROVEN,
        /** All fields that identify are shown: compare them with an identity card. */
        NAMED,
        /** Neither: it may be the certificate of another person. */
        NOT_SHOWN
    }

    /**
     * What the issuer has said, as far as the holder shows it.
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
        /** Copies the values, and keeps their order. */
        public Shown {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        /** Has no personal data. */
        @Override
        public String toString() {
            return "Shown[kind=" + kind.number() + ", fields=" + values.keySet() + ", subject=" + subject + "]";
        }
    }

    /** Whether the certificate is valid. Whether it is the bearer's is another question: see {@link Shown#subject}. */
    public boolean isValid() {
        return status == Status.VALID;
    }
}
