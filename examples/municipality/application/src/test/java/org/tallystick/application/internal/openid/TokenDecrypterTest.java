package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSAEncrypter;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenDecrypterTest {
    private static JWT encrypt(TokenDecrypter to, String algorithm, Payload payload) throws Exception {
        JWEObject token =
                new JWEObject(new JWEHeader(JWEAlgorithm.parse(algorithm), EncryptionMethod.A256GCM), payload);
        token.encrypt(new RSAEncrypter(to.publicKey()));
        return JWTParser.parse(token.serialize());
    }

    @Test
    @Tag("slow")
    void acceptsOnlyASignedTokenThatIsEncryptedWithOaep() throws Exception {
        TokenDecrypter decrypter = new TokenDecrypter(
                (RSAPrivateCrtKey) new RSAKeyGenerator(2048).generate().toPrivateKey());
        JWTClaimsSet claims = new JWTClaimsSet.Builder().subject("anna").build();
        SignedJWT signed = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        signed.sign(new MACSigner(new byte[32]));

        assertThat(decrypter
                        .decrypt(encrypt(decrypter, "RSA-OAEP-256", new Payload(signed)))
                        .serialize())
                .isEqualTo(signed.serialize());
        for (JWT bad : List.of(
                signed,
                encrypt(decrypter, "RSA1_5", new Payload(signed)),
                encrypt(decrypter, "RSA-OAEP-256", claims.toPayload()))) {
            assertThatThrownBy(() -> decrypter.decrypt(bad)).isInstanceOf(BadJOSEException.class);
        }
    }
}
