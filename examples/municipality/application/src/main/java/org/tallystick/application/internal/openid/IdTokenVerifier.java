package org.tallystick.application.internal.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.id.Audience;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.internal.signin.SignInFailure;

/** Checks an ID token (OpenID Connect Core 1.0, section 3.1.3.7), including what Nimbus leaves to its caller. Immutable. */
public final class IdTokenVerifier {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Set<JWSAlgorithm> ALGORITHMS =
            Set.of(JWSAlgorithm.PS256, JWSAlgorithm.RS256, JWSAlgorithm.ES256);

    private final OpenIdSettings settings;
    private final Clock clock;

    public IdTokenVerifier(OpenIdSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Validates a token and returns its claims.
     *
     * @throws BadJOSEException if it is invalid; the message contains no personal data
     */
    public IDTokenClaimsSet check(JWT token, JWKSet keys, String nonce) throws BadJOSEException, JOSEException {
        JWKSet strongKeys = new JWKSet(
                keys.getKeys().stream().filter(IdTokenVerifier::isStrong).toList());
        IDTokenValidator validator = new IDTokenValidator(
                new Issuer(settings.issuer()),
                settings.client().id(),
                new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(strongKeys)),
                null);
        validator.setMaxClockSkew((int) MAX_CLOCK_SKEW.toSeconds());
        JWT signed =
                settings.decrypter().isPresent() ? settings.decrypter().get().decrypt(token) : token;
        IDTokenClaimsSet claims = validator.validate(signed, new Nonce(nonce));
        requireOnlyThisClient(claims);
        requireTimely(claims);
        requireLevel(claims);
        return claims;
    }

    private static boolean isStrong(JWK key) {
        return !(key instanceof RSAKey) || key.size() >= ClientCredentials.MIN_RSA_BITS;
    }

    /** A token with several audiences must state that it was issued to this client. */
    private void requireOnlyThisClient(IDTokenClaimsSet claims) throws BadJOSEException {
        String client = settings.client().id().getValue();
        Object party = claims.getClaim("azp");
        boolean isOurs =
                party == null ? claims.getAudience().equals(List.of(new Audience(client))) : client.equals(party);
        if (!isOurs) {
            throw new BadJOSEException("the token was issued to another client");
        }
    }

    private void requireTimely(IDTokenClaimsSet claims) throws BadJOSEException {
        Instant now = clock.instant();
        if (timeOf(claims, "nbf").orElse(now).isAfter(now.plus(MAX_CLOCK_SKEW))) {
            throw new BadJOSEException("the token is not valid yet");
        }
        if (settings.maxAge().isPresent()) {
            Instant earliest = now.minus(settings.maxAge().get()).minus(MAX_CLOCK_SKEW);
            if (timeOf(claims, "auth_time").orElse(Instant.MIN).isBefore(earliest)) {
                throw new BadJOSEException("auth_time is missing, or older than max_age");
            }
        }
    }

    private static Optional<Instant> timeOf(IDTokenClaimsSet claims, String name) {
        return Optional.ofNullable(claims.getDateClaim(name)).map(date -> date.toInstant());
    }

    /** Providers treat {@code acr_values} as a preference, and the browser can remove it from the request. */
    private void requireLevel(IDTokenClaimsSet claims) {
        boolean isAccepted = claims.getClaim("acr") instanceof String level
                && settings.levels().contains(level);
        if (!settings.levels().isEmpty() && !isAccepted) {
            throw SignInFailure.LEVEL_TOO_LOW.exception();
        }
    }
}
