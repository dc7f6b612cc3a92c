package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.auth.PrivateKeyJWT;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.signin.OpenIdProvider;
import org.tallystick.support.AtomicFiles;

class ClientCredentialsTest {
    private static final URI ENDPOINT = URI.create("https://login.example.org/token");

    private static String pem(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        byte[] encoded = generator.generateKeyPair().getPrivate().getEncoded();
        String label = "PRIVATE KEY-----\n";
        return "-----BEGIN " + label + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END " + label;
    }

    private static SignedJWT assertionOf(ClientCredentials client) {
        return ((PrivateKeyJWT) client.authentication(ENDPOINT)).getClientAssertion();
    }

    @Test
    @Tag("slow")
    void signsEachAssertionAnewWithTheKeyThatItPublishes() throws Exception {
        ClientCredentials client = ClientCredentials.ofKey("town", pem("RSA", 2048));
        RSAKey published = client.publicKey().orElseThrow();
        SignedJWT assertion = assertionOf(client);

        assertThat(published.isPrivate()).isFalse();
        assertThat(assertion.getHeader().getAlgorithm()).isEqualTo(JWSAlgorithm.PS256);
        assertThat(assertion.getHeader().getKeyID()).isEqualTo(published.getKeyID());
        assertThat(assertion.verify(new RSASSAVerifier(published))).isTrue();
        assertThat(assertion.getJWTClaimsSet().getAudience()).containsExactly(ENDPOINT.toString());
        assertThat(assertion.getJWTClaimsSet().getJWTID())
                .isNotEqualTo(assertionOf(client).getJWTClaimsSet().getJWTID());
    }

    @Test
    void saysHowToMakeAKeyWhenItGetsAnUnfitOne() throws Exception {
        for (String unfit : List.of(pem("RSA", 1024), pem("EC", 256), "no key!", "")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ClientCredentials.ofKey("town", unfit))
                    .withMessageContaining("openssl genpkey");
        }
    }

    @Test
    @Tag("slow")
    void aRenewedKeyNeedsNoRestartAndAHalfWrittenOneDoesNoHarm(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("client.pem"), pem("RSA", 2048));
        AtomicFiles.restrictToOwner(file);
        OpenIdProvider provider =
                OpenIdProvider.at(ENDPOINT, "town").clientKey(file).build();
        String renewed = pem("RSA", 2048);
        String expected =
                new JWKSet(ClientCredentials.ofKey("town", renewed).publicKey().orElseThrow()).toString();

        Files.writeString(file, renewed);
        assertThat(provider.publicKeys()).isEqualTo(expected);
        Files.writeString(file, "");
        assertThat(provider.publicKeys()).isEqualTo(expected);
    }
}
