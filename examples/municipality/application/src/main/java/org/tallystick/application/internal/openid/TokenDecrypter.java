package org.tallystick.application.internal.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.crypto.RSADecrypter;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.EncryptedJWT;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.Set;
import org.tallystick.support.OwnerOnlyFile;

/** Decrypts ID tokens that the provider has signed and then encrypted for this client. Immutable. */
public final class TokenDecrypter {
    /** By name, since Nimbus deprecates the first, which many brokers still use. RSA1_5 has a padding oracle. */
    private static final Set<String> ALGORITHMS = Set.of("RSA-OAEP", JWEAlgorithm.RSA_OAEP_256.getName());

    private final RSAPrivateCrtKey privateKey;

    TokenDecrypter(RSAPrivateCrtKey privateKey) {
        this.privateKey = privateKey;
    }

    /**
     * Reads the key from a PEM file.
     *
     * @throws UncheckedIOException if the file cannot be read, or is accessible to all users
     * @throws IllegalArgumentException unless it has a long enough RSA key in PKCS #8
     */
    public static TokenDecrypter ofFile(Path file) {
        try {
            return new TokenDecrypter(ClientCredentials.parseRsaKey(OwnerOnlyFile.readSecretText(file)));
        } catch (IOException e) {
            throw new UncheckedIOException("the file " + file + " " + e.getMessage(), e);
        }
    }

    RSAKey publicKey() {
        try {
            return new RSAKey.Builder(
                            Base64URL.encode(privateKey.getModulus()), Base64URL.encode(privateKey.getPublicExponent()))
                    .keyUse(KeyUse.ENCRYPTION)
                    .keyIDFromThumbprint()
                    .build();
        } catch (JOSEException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }

    /** Returns the signed token inside, whose signature is not verified yet. */
    SignedJWT decrypt(JWT token) throws BadJOSEException, JOSEException {
        if (!(token instanceof EncryptedJWT encrypted)
                || !ALGORITHMS.contains(encrypted.getHeader().getAlgorithm().getName())) {
            throw new BadJOSEException("the token is not encrypted with RSA-OAEP or RSA-OAEP-256");
        }
        encrypted.decrypt(new RSADecrypter(privateKey));
        SignedJWT signed = encrypted.getPayload().toSignedJWT();
        if (signed == null) {
            throw new BadJOSEException("the encrypted token is not signed");
        }
        return signed;
    }
}
