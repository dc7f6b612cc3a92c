package org.tallystick.application.internal.signin;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.model.AccountId;

/**
 * Makes attempts, and recognises them again without keeping any. So there is no table that strangers could fill, and an attempt
 * survives a restart. Immutable.
 *
 * <p>The state is {@code END.RANDOM.SEAL}. Seal, nonce and code verifier are keyed hashes of the browser's account, END and
 * RANDOM. An answer that was meant for one key is therefore of no use to another: that stops login CSRF and stolen codes.
 */
final class SignInAttempts {
    static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final Pattern STATE = Pattern.compile("((\\d{1,12})\\.[0-9a-f]{32})\\.[0-9a-f]{64}");
    private static final int RANDOM_DIGITS = 32;

    private final Secrets secrets;
    private final URI returnTo;

    SignInAttempts(Secrets secrets, URI returnTo) {
        this.secrets = secrets;
        this.returnTo = returnTo;
    }

    Attempt begin(AccountId key, Instant now) {
        String random = Secrets.random().toHex().substring(0, RANDOM_DIGITS);
        return attempt(key, now.plus(LIFETIME).getEpochSecond() + "." + random);
    }

    /** The attempt with a state, which this key must have begun a short time ago. */
    Attempt resume(AccountId key, String state, Instant now) {
        Matcher parts = STATE.matcher(state);
        if (parts.matches() && now.getEpochSecond() < Long.parseLong(parts.group(2))) {
            Attempt attempt = attempt(key, parts.group(1));
            byte[] expected = attempt.state().getBytes(StandardCharsets.US_ASCII);
            if (MessageDigest.isEqual(expected, state.getBytes(StandardCharsets.US_ASCII))) {
                return attempt;
            }
        }
        throw SignInRefusal.EXPIRED.exception();
    }

    private Attempt attempt(AccountId key, String ticket) {
        String state = ticket + "." + derive("state", key, ticket);
        return new Attempt(returnTo, state, derive("nonce", key, ticket), derive("verifier", key, ticket));
    }

    private String derive(String use, AccountId key, String ticket) {
        return secrets.derive(use + " " + key + " " + ticket).toHex();
    }
}
