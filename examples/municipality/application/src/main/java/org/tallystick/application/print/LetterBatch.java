package org.tallystick.application.print;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSADecrypter;
import com.nimbusds.jose.crypto.RSAEncrypter;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Instant;
import java.util.List;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * The content of one file for the print service: a JWS (RFC 7515, EdDSA) around a JWE (RFC 7516, RSA-OAEP-256 and A256GCM) of
 * this record's JSON. The web UI's {@code kit/print/batch.js} reads the same format. Immutable.
 *
 * @param id the same in every copy of the batch, so that a print service can detect a duplicate
 */
public record LetterBatch(Hash id, Instant createdAt, List<PostalLetter> letters) {
    /** The file name extension of a batch. */
    public static final String EXTENSION = ".letters";

    /** Copies the list. */
    public LetterBatch {
        letters = List.copyOf(letters);
    }

    /**
     * Verifies and decrypts a file.
     *
     * @throws IllegalArgumentException if it is damaged, not signed by the sender, or encrypted for another key
     */
    public static LetterBatch open(String file, PublicKey sender, RSAPrivateKey printerKey) {
        try {
            JWSObject signed = JWSObject.parse(file);
            Bytes signature = Bytes.wrap(signed.getSignature().decode());
            if (!SignatureProvider.PORTABLE.verifier().verify(sender, signed.getSigningInput(), signature)) {
                throw new IllegalArgumentException("the batch is not signed by " + sender);
            }
            JWEObject encrypted = JWEObject.parse(signed.getPayload().toString());
            encrypted.decrypt(new RSADecrypter(printerKey));
            return TypedJson.readStored(
                    LetterBatch.class, encrypted.getPayload().toString());
        } catch (ParseException | JOSEException | MalformedException e) {
            throw new IllegalArgumentException("the batch is damaged, or encrypted for another key", e);
        }
    }

    String encryptFor(RSAPublicKey printerKey) {
        JWEHeader header = new JWEHeader.Builder(JWEAlgorithm.RSA_OAEP_256, EncryptionMethod.A256GCM)
                .keyID(idOf(printerKey))
                .build();
        JWEObject encrypted = new JWEObject(header, new Payload(TypedJson.write(this)));
        try {
            encrypted.encrypt(new RSAEncrypter(printerKey));
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot encrypt letters", e);
        }
        return encrypted.serialize();
    }

    static String sign(String encrypted, Signer sender) {
        JWSHeader header =
                new JWSHeader.Builder(JWSAlgorithm.EdDSA).contentType("JOSE").build();
        byte[] input = new JWSObject(header, new Payload(encrypted)).getSigningInput();
        return Bytes.wrap(input).toUtf8() + "."
                + Base64URL.encode(sender.sign(input).toArray());
    }

    static String idOf(RSAPublicKey printerKey) {
        try {
            return new RSAKey.Builder(printerKey).build().computeThumbprint().toString();
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot compute a key's thumbprint", e);
        }
    }
}
