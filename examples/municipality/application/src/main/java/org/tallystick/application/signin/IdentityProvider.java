package org.tallystick.application.signin;

import java.net.URI;
import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * Authenticates the user of a browser. The browser is redirected to the provider and returns with a response.
 *
 * <p>Methods are called concurrently, including for unauthenticated clients, and may block for a bounded time. Implementations
 * are stateless between the two steps: both receive the same {@link Attempt}, even after a restart.
 */
public interface IdentityProvider {
    /**
     * One sign-in attempt of a browser's key. All three strings are derived from that key's account.
     *
     * @param redirectUri the redirect URI
     * @param state returned with the provider's response
     * @param nonce must appear in the provider's token
     * @param codeVerifier the PKCE secret (RFC 7636), which the browser never sees
     */
    record Attempt(URI redirectUri, String state, String nonce, String codeVerifier) {
        /** Omits the secret. */
        @Override
        public String toString() {
            return "an attempt to sign in at " + redirectUri;
        }
    }

    /** The callback parameters {@code code}, {@code error} and {@code iss}. They come from the browser and may be forged. */
    record ProviderAnswer(Optional<String> code, Optional<String> error, Optional<String> issuer) {
        /** Omits the code. */
        @Override
        public String toString() {
            return "a provider's answer";
        }
    }

    /**
     * A user authenticated by the provider.
     *
     * @param subject a stable identifier that is never reassigned; neither stored nor logged
     * @param name the display name for colleagues and the auditor
     * @param groups the user's group names at the provider
     * @param signOut the provider's logout URL; disclosed only to this browser
     * @param bsn a staff member's citizen service number, in nine digits; only a keyed hash is stored
     */
    record Authenticated(String subject, String name, Set<String> groups, Optional<URI> signOut, Optional<String> bsn) {
        /** Copies the groups. */
        public Authenticated {
            groups = Set.copyOf(groups);
        }

        /** Creates a user without a BSN. */
        public Authenticated(String subject, String name, Set<String> groups, Optional<URI> signOut) {
            this(subject, name, groups, signOut, Optional.empty());
        }

        /** Omits personal data. */
        @Override
        public String toString() {
            return "an authenticated person";
        }
    }

    /**
     * Returns the URL of the provider's sign-in page.
     *
     * @param forceLogin whether the provider must re-authenticate the user, even if it still has a session for this browser
     * @throws OperationRejectedException with a reason that {@code examples/municipality/docs/kit/settings.md} lists
     */
    URI begin(Attempt attempt, boolean forceLogin);

    /**
     * Returns the user who authenticated for this specific attempt.
     *
     * @throws OperationRejectedException with a reason that {@code examples/municipality/docs/kit/settings.md} lists
     */
    Authenticated finish(Attempt attempt, ProviderAnswer callback);
}
