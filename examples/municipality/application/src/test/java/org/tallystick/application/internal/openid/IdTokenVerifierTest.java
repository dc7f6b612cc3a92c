package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.tallystick.application.internal.openid.ScriptedProvider.CLIENT;
import static org.tallystick.application.internal.openid.ScriptedProvider.NONCE;
import static org.tallystick.application.internal.openid.ScriptedProvider.inSeconds;
import static org.tallystick.application.internal.openid.ScriptedProvider.newKey;
import static org.tallystick.application.internal.openid.ScriptedProvider.sign;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdTokenVerifierTest {
    private static final URI ISSUER = URI.create("https://login.example.org");
    private static final ECKey KEY = newKey("first");
    private static final JWKSet KEYS = new JWKSet(KEY.toPublicJWK());

    private final IdTokenVerifier check = new IdTokenVerifier(
            new OpenIdSettings(
                    ISSUER,
                    ClientCredentials.ofSecret(CLIENT, "secret"),
                    List.of(),
                    List.of("substantial", "high"),
                    new ClaimNames("sub", "name", "groups"),
                    Optional.of(Duration.ofHours(1)),
                    Duration.ofSeconds(5),
                    Optional.empty()),
            Clock.systemUTC());

    private static JWTClaimsSet.Builder good() {
        return ScriptedProvider.goodClaims(ISSUER);
    }

    private static SignedJWT signed(JWSHeader.Builder header, JWSSigner signer) throws Exception {
        SignedJWT token = new SignedJWT(header.build(), good().build());
        token.sign(signer);
        return token;
    }

    private void assertRejected(JWT token, JWKSet keys) {
        assertThatThrownBy(() -> check.check(token, keys, NONCE))
                .isInstanceOf(BadJOSEException.class)
                .message()
                .doesNotContain("subject-1", "Anna");
    }

    @Test
    void acceptsAGoodTokenAtEachListedLevel() throws Exception {
        assertThat(check.check(sign(KEY, good()), KEYS, NONCE).getSubject()).hasToString("subject-1");
        assertThat(check.check(sign(KEY, good().claim("acr", "high")), KEYS, NONCE))
                .isNotNull();
    }

    static Stream<Named<UnaryOperator<JWTClaimsSet.Builder>>> spoiledClaims() {
        return Stream.of(
                named("another issuer", claims -> claims.issuer("https://evil.example.org")),
                named("an issuer with a slash more", claims -> claims.issuer(ISSUER + "/")),
                named("no issuer", claims -> claims.issuer(null)),
                named("another audience", claims -> claims.audience("shop")),
                named("no audience", claims -> claims.claim("aud", null)),
                named("two audiences and no party", claims -> claims.audience(List.of(CLIENT, "shop"))),
                named("another party", claims -> claims.claim("azp", "shop")),
                named("no subject", claims -> claims.subject(null)),
                named("expired", claims -> claims.expirationTime(inSeconds(-120))),
                named("no end", claims -> claims.expirationTime(null)),
                named("issued tomorrow", claims -> claims.issueTime(inSeconds(86_400))),
                named("no time of issue", claims -> claims.issueTime(null)),
                named("not valid yet", claims -> claims.notBeforeTime(inSeconds(3000))),
                named("the nonce of another key", claims -> claims.claim("nonce", "other")),
                named("no nonce", claims -> claims.claim("nonce", null)),
                named("a nonce that is no text", claims -> claims.claim("nonce", 7)),
                named("authenticated long ago", claims -> claims.claim("auth_time", 1_000_000)),
                named("no time of authentication", claims -> claims.claim("auth_time", null)));
    }

    @ParameterizedTest
    @MethodSource("spoiledClaims")
    void rejectsSpoiledClaims(UnaryOperator<JWTClaimsSet.Builder> spoil) throws Exception {
        assertRejected(sign(KEY, spoil.apply(good())), KEYS);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"low", "", "SUBSTANTIAL", "substantial high"})
    void rejectsALevelThatIsNotListed(String level) {
        assertThatThrownBy(() -> check.check(sign(KEY, good().claim("acr", level)), KEYS, NONCE))
                .hasMessage("LevelTooLow");
    }

    @Test
    void rejectsATokenWithoutASignature() {
        assertRejected(new PlainJWT(good().build()), KEYS);
    }

    @Test
    void rejectsAnotherKeyWhateverItsId() throws Exception {
        assertRejected(sign(newKey("first"), good()), KEYS);
        assertRejected(sign(newKey("second"), good()), KEYS);
    }

    @Test
    void rejectsAKeyThatTheTokenBringsItself() throws Exception {
        ECKey own = newKey("first");
        JWSHeader.Builder header = new JWSHeader.Builder(JWSAlgorithm.ES256).jwk(own.toPublicJWK());
        assertRejected(signed(header, new ECDSASigner(own)), KEYS);
    }

    @Test
    void rejectsChangedClaimsAndSignaturesOfZeros() throws Exception {
        Base64URL[] parts = SignedJWT.parse(sign(KEY, good()).serialize()).getParsedParts();
        Base64URL changed = Base64URL.encode(good().subject("boss").build().toString());
        assertRejected(new SignedJWT(parts[0], changed, parts[2]), KEYS);
        assertRejected(new SignedJWT(parts[0], parts[1], Base64URL.encode(new byte[64])), KEYS);
        assertRejected(new SignedJWT(parts[0], parts[1], Base64URL.encode(new byte[] {1, 1})), KEYS);
    }

    @Test
    void rejectsASymmetricSignatureEvenByAPublishedKey() throws Exception {
        byte[] published = KEY.toECPublicKey().getEncoded();
        SignedJWT token = signed(new JWSHeader.Builder(JWSAlgorithm.HS256), new MACSigner(published));
        assertRejected(token, KEYS);
        assertRejected(token, new JWKSet(new OctetSequenceKey.Builder(published).build()));
    }

    @Test
    void rejectsAWeakKey() throws Exception {
        RSAKey weak = new RSAKeyGenerator(1024, true).generate();
        RSASSASigner signer = new RSASSASigner(weak.toPrivateKey(), Set.of(AllowWeakRSAKey.getInstance()));
        assertRejected(signed(new JWSHeader.Builder(JWSAlgorithm.RS256), signer), new JWKSet(weak.toPublicJWK()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"at+jwt", "logout+jwt"})
    void rejectsAnotherKindOfToken(String type) throws Exception {
        JWSHeader.Builder header = new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType(type));
        assertRejected(signed(header, new ECDSASigner(KEY)), KEYS);
    }
}
