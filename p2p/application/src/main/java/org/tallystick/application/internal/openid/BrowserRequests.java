package org.tallystick.application.internal.openid;

import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.ResponseMode;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.ACR;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.signin.IdentityProvider.Attempt;

/** The addresses at a provider to which a browser is sent. */
record BrowserRequests(OpenIdSettings settings, OIDCProviderMetadata provider) {
    URI signIn(Attempt attempt, boolean anew) {
        Scope scope = new Scope("openid");
        settings.scopes().forEach(scope::add);
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, settings.client().id(), attempt.returnTo())
                .endpointURI(provider.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.codeVerifier()), CodeChallengeMethod.S256);
        if (!settings.levels().isEmpty()) {
            request.acrValues(settings.levels().stream().map(ACR::new).toList());
        }
        settings.maxAge().ifPresent(age -> request.maxAge((int) age.toSeconds()));
        // A session that cannot be ended would sign in the next person at this browser as the previous one.
        if (anew || provider.getEndSessionEndpointURI() == null) {
            request.prompt(new Prompt(Prompt.Type.LOGIN));
        }
        // A fragment is sent to no server, so the code stands in no proxy's log.
        List<ResponseMode> modes = provider.getResponseModes();
        if (modes != null && modes.contains(ResponseMode.FRAGMENT)) {
            request.responseMode(ResponseMode.FRAGMENT);
        }
        return request.build().toURI();
    }

    /** RP-Initiated Logout 1.0. Some providers insist on the token as a hint. */
    Optional<URI> signOut(JWT idToken, URI returnTo) {
        return Optional.ofNullable(provider.getEndSessionEndpointURI())
                .map(endpoint -> new LogoutRequest(
                                endpoint, idToken, null, settings.client().id(), returnTo, null, null)
                        .toURI());
    }
}
