package org.tallystick.certificates;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.model.Bytes;

/**
 * The fields that both certificate formats always disclose.
 *
 * @param key the number of the issuer's key
 * @param kind the number of its kind
 * @param index in the key's status list
 * @param issuedAt in whole seconds
 * @param validUntil the first second at which it is not valid
 * @param holder the public key of the subject's phone
 */
record CertificateHeader(int key, int kind, int index, Instant issuedAt, Instant validUntil, Optional<Bytes> holder) {
    /** Whether the key and kind allow these times. Checked by the issuer before signing, and by the verifier. */
    boolean isWithin(IssuerKey signer, Definition definition) {
        return signer.terms().issuer().equals(definition.issuer())
                && signer.signsAt(issuedAt)
                && validUntil.isAfter(issuedAt)
                && !validUntil.isAfter(latestExpiry(signer, definition, issuedAt));
    }

    static Instant latestExpiry(IssuerKey signer, Definition definition, Instant issuedAt) {
        long byKind = issuedAt.getEpochSecond() + definition.longest().toSeconds();
        return Instant.ofEpochSecond(Math.min(byKind, signer.terms().expires().getEpochSecond()));
    }
}
