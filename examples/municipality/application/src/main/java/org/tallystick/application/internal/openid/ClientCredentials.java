package org.tallystick.application.internal.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.PrivateKeyJWT;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Security;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.support.OwnerOnlyFile;
import org.tallystick.support.ThrottledLogger;

/** OAuth client credentials, with which the application authenticates to the identity provider. Thread-safe. */
public abstract sealed class ClientCredentials {
    static final int MIN_RSA_BITS = 2048;

    private final ClientID id;

    private ClientCredentials(String id) {
        this.id = new ClientID(id);
    }

    /** {@code client_secret_basic}. */
    public static ClientCredentials ofSecret(String clientId, String secret) {
        return new SharedSecret(clientId, new Secret(secret));
    }

    /**
     * {@code private_key_jwt} with PS256. The key's id is its thumbprint (RFC 7638).
     *
     * @throws IllegalArgumentException unless the text is a long enough RSA key in PKCS #8
     */
    public static ClientCredentials ofKey(String clientId, String pem) {
        try {
            return new SigningKey(clientId, parseRsaKey(pem));
        } catch (JOSEException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }

    static RSAPrivateCrtKey parseRsaKey(String pem) {
        try {
            byte[] encoded = Base64.getDecoder().decode(pem.replaceAll("-----[A-Z ]+-----|\\s", ""));
            KeyFactory factory = KeyFactory.getInstance("RSA", Security.getProvider("SunRsaSign"));
            if (factory.generatePrivate(new PKCS8EncodedKeySpec(encoded)) instanceof RSAPrivateCrtKey key
                    && key.getModulus().bitLength() >= MIN_RSA_BITS) {
                return key;
            }
            throw new GeneralSecurityException("the key is too short or incomplete");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the client's key must be RSA of at least 2048 bits, in PEM without a passphrase;"
                            + " generate one with: openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:3072",
                    e);
        }
    }

    /**
     * Returns credentials that are reloaded from a file on each use, so that rotation needs no restart. While the file is
     * invalid, the last valid credentials are used.
     *
     * @param parser throws {@link IllegalArgumentException} for a text that it cannot use
     * @throws UncheckedIOException when the file cannot be read now, or is open to every user
     */
    public static ClientCredentials inFile(Path file, Function<String, ClientCredentials> parser) {
        try {
            return new Reloading(file, parser, parser.apply(OwnerOnlyFile.readSecretText(file)));
        } catch (IOException e) {
            throw new UncheckedIOException("the file " + file + " " + e.getMessage(), e);
        }
    }

    public final ClientID id() {
        return id;
    }

    abstract Optional<RSAKey> publicKey();

    /** Creates the client authentication for one request. */
    public abstract ClientAuthentication authentication(URI tokenEndpoint);

    private static final class Reloading extends ClientCredentials {
        private final ThrottledLogger log = SystemAdapter.newLogger(ClientCredentials.class);
        private final Path file;
        private final Function<String, ClientCredentials> parser;
        private ClientCredentials last; // guarded by this

        Reloading(Path file, Function<String, ClientCredentials> parser, ClientCredentials first) {
            super(first.id().getValue());
            this.file = file;
            this.parser = parser;
            this.last = first;
        }

        private synchronized ClientCredentials current() {
            try {
                last = parser.apply(OwnerOnlyFile.readSecretText(file));
            } catch (IOException | IllegalArgumentException e) {
                log.warn("cannot use {}; keeping its previous content: {}", file, e.getMessage());
            }
            return last;
        }

        @Override
        Optional<RSAKey> publicKey() {
            return current().publicKey();
        }

        @Override
        public ClientAuthentication authentication(URI tokenEndpoint) {
            return current().authentication(tokenEndpoint);
        }
    }

    private static final class SharedSecret extends ClientCredentials {
        private final Secret secret;

        SharedSecret(String id, Secret secret) {
            super(id);
            this.secret = secret;
        }

        @Override
        Optional<RSAKey> publicKey() {
            return Optional.empty();
        }

        @Override
        public ClientAuthentication authentication(URI tokenEndpoint) {
            return new ClientSecretBasic(id(), secret);
        }
    }

    private static final class SigningKey extends ClientCredentials {
        private final PrivateKey privateKey;
        private final RSAKey publicKey;

        SigningKey(String id, RSAPrivateCrtKey key) throws JOSEException {
            super(id);
            this.privateKey = key;
            this.publicKey = new RSAKey.Builder(
                            Base64URL.encode(key.getModulus()), Base64URL.encode(key.getPublicExponent()))
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.PS256)
                    .keyIDFromThumbprint()
                    .build();
        }

        @Override
        Optional<RSAKey> publicKey() {
            return Optional.of(publicKey);
        }

        @Override
        public ClientAuthentication authentication(URI tokenEndpoint) {
            try {
                return new PrivateKeyJWT(
                        id(), tokenEndpoint, JWSAlgorithm.PS256, privateKey, publicKey.getKeyID(), null);
            } catch (JOSEException e) {
                throw new IllegalStateException("this JDK cannot sign with PS256", e);
            }
        }
    }
}
