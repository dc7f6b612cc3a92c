package org.tallystick.certificates;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.RandomBytes;
import org.tallystick.model.Bytes;

/** A certificate holder's operations, for either format: selective disclosure and proof of possession. Works offline. */
public final class CertificateHolder {
    private CertificateHolder() {}

    /**
     * A verifier's challenge for the holder to sign. Use each challenge only once.
     *
     * @param audience identifies the verifier, so that the holder sees who receives the response; 1 to 200 characters
     * @param nonce an unguessable value of 8 to 200 characters
     */
    public record Challenge(String audience, String nonce) {
        private static final int MIN_NONCE = 8;
        private static final int MAX_LENGTH = 200;
        private static final int RANDOM_BYTES = 16;

        /** Throws {@link IllegalArgumentException} for a length out of bounds. */
        public Challenge {
            if (audience.isEmpty()
                    || audience.length() > MAX_LENGTH
                    || nonce.length() < MIN_NONCE
                    || nonce.length() > MAX_LENGTH) {
                throw new IllegalArgumentException("an audience has 1 to 200 characters, and a nonce 8 to 200");
            }
        }

        /** Creates a challenge with a random 128-bit nonce. */
        public static Challenge fresh(String audience) {
            byte[] nonce = new byte[RANDOM_BYTES];
            RandomBytes.fill(nonce);
            return new Challenge(audience, Jws.base64(Bytes.wrap(nonce)));
        }
    }

    /**
     * Returns the certificate with only these fields disclosed. Hidden fields stay hidden.
     *
     * @param kind that of the certificate
     * @throws MalformedException when the text is no certificate of this kind
     * @throws IllegalArgumentException when the kind lacks one of the fields
     */
    public static String show(String text, Kind kind, Set<String> fields) throws MalformedException {
        List<String> names =
                kind.definition().fields().stream().map(Field::name).toList();
        if (!names.containsAll(fields)) {
            throw new IllegalArgumentException("the fields of this kind are " + names);
        }
        CertificateCode code = CertificateCode.read(text);
        if (code.header().kind() != kind.number()) {
            throw new MalformedException(
                    "the certificate is of kind " + code.header().kind() + ", not " + kind.number());
        }
        return code.disclosing(kind.definition(), fields);
    }

    /**
     * Adds the holder's signature over a challenge and the disclosed fields, so select the fields first.
     *
     * @param key the one that the certificate was issued for; with another the verdict is {@code NOT_THE_HOLDER}
     * @throws MalformedException when the text is no certificate
     */
    public static String answer(String text, P256Key key, Challenge challenge, Instant now) throws MalformedException {
        return CertificateCode.read(text).respond(key, challenge, now);
    }

    /**
     * Returns the holder's public key in a certificate; empty for a print-only one. Trust it only after successful
     * verification.
     *
     * @throws MalformedException when the text is no certificate
     */
    public static Optional<Bytes> keyIn(String text) throws MalformedException {
        return CertificateCode.read(text).header().holder();
    }
}
