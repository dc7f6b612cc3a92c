package org.tallystick.application.signin;

import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.internal.openid.ClaimNames;
import org.tallystick.application.internal.openid.ClientCredentials;
import org.tallystick.application.internal.openid.OpenIdSettings;
import org.tallystick.application.internal.openid.ProviderHttp;
import org.tallystick.application.internal.openid.TokenDecrypter;
import org.tallystick.application.internal.system.SystemAdapter;

/**
 * An OpenID Connect identity provider, using the authorization code flow with PKCE. The provider is first contacted when a user
 * signs in, and no thread or connection is held between sign-ins. Thread-safe.
 */
public final class OpenIdProvider implements IdentityProvider {
    private final RelyingParty relyingParty;
    private final OpenIdSettings settings;

    private OpenIdProvider(OpenIdSettings settings) {
        this.relyingParty = new RelyingParty(settings, SystemAdapter.CLOCK);
        this.settings = settings;
    }

    /**
     * Returns a builder for a provider.
     *
     * @param issuer exactly as the provider's metadata names it
     * @param clientId under which the application is registered there
     * @throws IllegalArgumentException for an issuer without TLS that is not on this machine, or an empty client id
     */
    public static Builder at(URI issuer, String clientId) {
        return new Builder(issuer, clientId);
    }

    /** The client's public keys as a JSON Web Key Set, to be registered at the provider. */
    public String publicKeys() {
        return settings.publicKeys();
    }

    @Override
    public URI begin(Attempt attempt, boolean forceLogin) {
        return relyingParty.begin(attempt, forceLogin);
    }

    @Override
    public Authenticated finish(Attempt attempt, ProviderAnswer callback) {
        return relyingParty.finish(attempt, callback);
    }

    /** Configures a provider. Invalid values throw {@link IllegalArgumentException}. Not thread-safe. */
    public static final class Builder {
        private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
        private static final Duration MAX_AGE_LIMIT = Duration.ofDays(30);

        private final URI issuer;
        private final String clientId;
        private Optional<ClientCredentials> client = Optional.empty();
        private Optional<TokenDecrypter> decrypter = Optional.empty();
        private List<String> scopes = List.of("profile");
        private List<String> levels = List.of();
        private ClaimNames claims = new ClaimNames("sub", "name", "groups");
        private Optional<Duration> maxAge = Optional.empty();
        private Duration timeout = Duration.ofSeconds(5);

        private Builder(URI issuer, String clientId) {
            if (!ProviderHttp.isSecure(issuer) || issuer.getQuery() != null || issuer.getFragment() != null) {
                throw new IllegalArgumentException("the issuer must be https://HOST[:PORT][/PATH], not " + issuer);
            }
            this.issuer = issuer;
            this.clientId = requireText(clientId, "the client's id");
        }

        /**
         * Authenticates the client using {@code private_key_jwt} with PS256.
         *
         * @param pem an RSA key of at least 2048 bits, as written by {@code openssl genpkey}; read immediately and on each
         *     sign-in
         * @throws UncheckedIOException if the file cannot be read, or is accessible to all users
         */
        public Builder clientKey(Path pem) {
            client = Optional.of(ClientCredentials.inFile(pem, text -> ClientCredentials.ofKey(clientId, text)));
            return this;
        }

        /** Authenticates the client using {@code client_secret_basic}, for providers that do not support keys. */
        public Builder clientSecret(String secret) {
            client = Optional.of(credentialsOf(secret));
            return this;
        }

        /**
         * Like {@link #clientSecret}, but reads the secret from a file, immediately and on each sign-in.
         *
         * @throws UncheckedIOException if the file cannot be read, or is accessible to all users
         */
        public Builder clientSecretFile(Path file) {
            client = Optional.of(ClientCredentials.inFile(file, text -> credentialsOf(text.strip())));
            return this;
        }

        private ClientCredentials credentialsOf(String secret) {
            return ClientCredentials.ofSecret(clientId, requireText(secret, "the client's secret"));
        }

        /**
         * Requires ID tokens that are signed and then encrypted with RSA-OAEP or RSA-OAEP-256.
         *
         * @param pem another key than that of {@link #clientKey}, in the same format; read immediately
         * @throws UncheckedIOException if the file cannot be read, or is accessible to all users
         */
        public Builder decryptionKey(Path pem) {
            decrypter = Optional.of(TokenDecrypter.ofFile(pem));
            return this;
        }

        /** Sets the scopes to request in addition to {@code openid}; by default {@code profile}. */
        public Builder scopes(String... names) {
            scopes = requireWords(names, "a scope");
            return this;
        }

        /** Sets the accepted {@code acr} values, the preferred one first. By default any is accepted. */
        public Builder levels(String... values) {
            levels = requireWords(values, "a level");
            return this;
        }

        /**
         * Sets the claims that describe a person; by default {@code sub}, {@code name} and {@code groups}. Each can be a path,
         * such as {@code realm_access.roles}. Claims missing from the ID token are taken from the user info.
         *
         * @param subject must never change, and no person may be able to choose it; not an e-mail address
         */
        public Builder claims(String subject, String name, String groups) {
            claims = new ClaimNames(
                    requireText(subject, "a claim"),
                    requireText(name, "a claim"),
                    requireText(groups, "a claim"),
                    claims.bsn());
            return this;
        }

        /** Sets the claim with a staff member's citizen service number. A user without a valid one then cannot sign in. */
        public Builder bsnClaim(String claim) {
            claims = new ClaimNames(
                    claims.subject(), claims.name(), claims.groups(), Optional.of(requireText(claim, "a claim")));
            return this;
        }

        /** Like {@link #claims}, for a provider that states neither a name nor groups. The subject is used for both. */
        public Builder subjectOnly(String subject) {
            return claims(subject, subject, subject);
        }

        /** Sets the maximum time since the user authenticated at the provider, up to 30 days. By default the provider decides. */
        public Builder maxAge(Duration age) {
            maxAge = Optional.of(requireWithin(age, Duration.ofSeconds(1), MAX_AGE_LIMIT, "the maximum age"));
            return this;
        }

        /** Sets the connect and read timeout, up to a minute; by default 5 seconds. A complete response may take twice as long. */
        public Builder timeout(Duration value) {
            timeout = requireWithin(value, Duration.ofMillis(1), MAX_TIMEOUT, "the timeout");
            return this;
        }

        /**
         * Builds the provider without contacting it.
         *
         * @throws IllegalStateException when the client has neither a key nor a secret
         */
        public OpenIdProvider build() {
            ClientCredentials credentials =
                    client.orElseThrow(() -> new IllegalStateException("the client requires a key or a secret"));
            return new OpenIdProvider(
                    new OpenIdSettings(issuer, credentials, scopes, levels, claims, maxAge, timeout, decrypter));
        }

        private static String requireText(String text, String what) {
            if (text.isBlank()) {
                throw new IllegalArgumentException(what + " must not be empty");
            }
            return text;
        }

        private static List<String> requireWords(String[] words, String what) {
            for (String word : words) {
                if (!word.matches("\\S+")) {
                    throw new IllegalArgumentException(what + " must be one word, not \"" + word + "\"");
                }
            }
            return List.of(words);
        }

        private static Duration requireWithin(Duration value, Duration min, Duration max, String what) {
            if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
                throw new IllegalArgumentException(what + " must be between " + min + " and " + max + ", not " + value);
            }
            return value;
        }
    }
}
