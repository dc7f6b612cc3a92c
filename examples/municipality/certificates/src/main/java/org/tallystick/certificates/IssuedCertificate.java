package org.tallystick.certificates;

import java.time.Instant;
import org.tallystick.model.Hash;

/**
 * A certificate in both formats, with every field disclosed. Both strings are personal data: store them where they can be
 * erased.
 *
 * @param key the number of the key that signed it; with the index, what {@code Revoke} needs
 * @param index in that key's status list
 * @param validUntil the first second at which it is not valid
 * @param fingerprint what {@code Vouch} needs if the key is stolen; tells nothing without the salts in the paper form
 * @param paper for a QR code in alphanumeric mode. It can have spaces and '%': never trim it or put it in a URL
 * @param sdJwt the SD-JWT VC, for a wallet
 */
public record IssuedCertificate(int key, int index, Instant validUntil, Hash fingerprint, String paper, String sdJwt) {
    /** Omits personal data. */
    @Override
    public String toString() {
        return "IssuedCertificate[key=" + key + ", validUntil=" + validUntil + "]";
    }
}
