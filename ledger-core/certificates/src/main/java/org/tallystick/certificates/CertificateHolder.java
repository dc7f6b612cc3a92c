package org.tallystick.certificates;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codec.MalformedException;
import org.tallystick.contracts.certificate.CertificateRecords.Field;
import org.tallystick.contracts.certificate.CertificateRecords.Kind;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;

/** What the holder does with a certificate in either form: hide fields, and prove being its subject. Needs no network. */
public final class CertificateHolder {
    private CertificateHolder() {}

    /**
     * What a checker asks the holder to sign. A checker uses each challenge for one check only.
     *
     * @param audience names the checker, so that the holder sees to whom the answer goes; 1 to 200 characters
     * @param nonce cannot be guessed; 8 to 200 characters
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

        /** A challenge with a nonce of 128 random bits. */
        public static Challenge fresh(String audience) {
            byte[] nonce = new byte[RANDOM_BYTES];
            JdkProvider.random().nextBytes(nonce);
            return new Challenge(audience, Jws.base64(Bytes.wrap(nonce)));
        }
    }

    /**
     * The same certificate with all fields hidden but these. A field that is hidden already stays so.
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
        return code.showing(kind.definition(), fields);
    }

    /**
     * The same text with the holder's signature over a challenge and over what is shown. So choose the fields first.
     *
     * @param key the one that the certificate was issued for; with another the verdict is {@code NOT_THE_HOLDER}
     * @throws MalformedException when the text is no certificate
     */
    public static String answer(String text, P256Key key, Challenge challenge, Instant now) throws MalformedException {
        return CertificateCode.read(text).answer(key, challenge, now);
    }

    /**
     * The public key that a text names as its holder's; empty for one that is only printed. It is true only if a check has passed.
     *
     * @throws MalformedException when the text is no certificate
     */
    public static Optional<Bytes> keyIn(String text) throws MalformedException {
        return CertificateCode.read(text).header().holder();
    }
}
