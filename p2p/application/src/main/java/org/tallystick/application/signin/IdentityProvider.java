package org.tallystick.application.signin;

import java.net.URI;
import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * Finds out which person uses a browser. The browser goes to the provider's page, and comes back with an answer.
 *
 * <p>The methods are called on several threads, also for strangers. They may block for a bounded time. An implementation keeps
 * nothing between the two steps: both get the same {@link Attempt}, also after a restart.
 */
public interface IdentityProvider {
    /**
     * One sign-in of one browser's key. All three texts are derived from that key's account.
     *
     * @param returnTo the page to which the provider sends the browser back
     * @param state comes back with the answer
     * @param nonce must stand in the provider's token
     * @param codeVerifier the secret of PKCE (RFC 7636), which the browser never sees
     */
    record Attempt(URI returnTo, String state, String nonce, String codeVerifier) {
        /** Without the secret. */
        @Override
        public String toString() {
            return "an attempt to sign in at " + returnTo;
        }
    }

    /**
     * The parameters {@code code}, {@code error} and {@code iss} with which a browser came back. It may have made them up.
     */
    record ProviderAnswer(Optional<String> code, Optional<String> error, Optional<String> issuer) {
        /** Without the code. */
        @Override
        public String toString() {
            return "a provider's answer";
        }
    }

    /**
     * A person for whom the provider vouches.
     *
     * @param subject the same at each sign-in of this person, and never given to another; it is neither stored nor logged
     * @param name as colleagues and the auditor know it
     * @param groups the provider's names of the person's groups
     * @param signOut where the browser ends its session at the provider; only this browser gets it
     */
    record Authenticated(String subject, String name, Set<String> groups, Optional<URI> signOut) {
        /** Copies the groups. */
        public Authenticated {
            groups = Set.copyOf(groups);
        }

        /** Without personal data. */
        @Override
        public String toString() {
            return "an authenticated person";
        }
    }

    /**
     * The address of the page on which the person signs in.
     *
     * @param anew whether the provider must ask again, even if it still has a session for this browser
     * @throws OperationRejectedException with a reason that {@code sign-in.md} lists
     */
    URI begin(Attempt attempt, boolean anew);

    /**
     * The person who has signed in for just this attempt.
     *
     * @throws OperationRejectedException with a reason that {@code sign-in.md} lists
     */
    Authenticated finish(Attempt attempt, ProviderAnswer callback);
}
