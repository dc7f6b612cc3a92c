package org.tallystick.application.signin;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.application.Secrets;
import org.tallystick.application.internal.signin.SignInFailure;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Creates and validates sign-in attempts statelessly, so there is no table for unauthenticated clients to fill, and attempts
 * survive a restart. Immutable.
 *
 * <p>The state parameter is {@code EXPIRY.RANDOM.MAC}. The MAC, nonce and code verifier are keyed hashes of the browser's
 * account, EXPIRY and RANDOM. A response for one key is therefore useless to another, which prevents login CSRF and code theft.
 */
final class SignInAttempts {
    static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final Pattern STATE = Pattern.compile("((\\d{1,12})\\.[0-9a-f]{32})\\.[0-9a-f]{64}");
    private static final int RANDOM_DIGITS = 32;

    private final Function<String, Hash> secrets;
    private final URI redirectUri;

    /** @param secrets derives a keyed hash from a text */
    SignInAttempts(Function<String, Hash> secrets, URI redirectUri) {
        this.secrets = secrets;
        this.redirectUri = redirectUri;
    }

    Attempt start(AccountId key, Instant now) {
        String random = Secrets.random().toHex().substring(0, RANDOM_DIGITS);
        return attempt(key, now.plus(LIFETIME).getEpochSecond() + "." + random);
    }

    /** Restores the attempt for a state parameter. This key must have started it recently. */
    Attempt resume(AccountId key, String state, Instant now) {
        Matcher parts = STATE.matcher(state);
        if (parts.matches() && now.getEpochSecond() < Long.parseLong(parts.group(2))) {
            Attempt attempt = attempt(key, parts.group(1));
            byte[] expected = attempt.state().getBytes(StandardCharsets.US_ASCII);
            if (MessageDigest.isEqual(expected, state.getBytes(StandardCharsets.US_ASCII))) {
                return attempt;
            }
        }
        throw SignInFailure.EXPIRED.exception();
    }

    private Attempt attempt(AccountId key, String ticket) {
        String state = ticket + "." + derive("state", key, ticket);
        return new Attempt(redirectUri, state, derive("nonce", key, ticket), derive("verifier", key, ticket));
    }

    private String derive(String use, AccountId key, String ticket) {
        return secrets.apply(use + " " + key + " " + ticket).toHex();
    }
}
