package org.tallystick.application.signin;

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
import com.nimbusds.openid.connect.sdk.claims.ACR;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.internal.openid.OpenIdSettings;
import org.tallystick.application.signin.IdentityProvider.Attempt;

/** Builds the identity provider's authorization and logout URLs for browser redirects. */
record BrowserRequests(OpenIdSettings settings, OIDCProviderMetadata provider) {
    URI signIn(Attempt attempt, boolean forceLogin) {
        Scope scope = new Scope("openid");
        settings.scopes().forEach(scope::add);
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, settings.client().id(), attempt.redirectUri())
                .endpointURI(provider.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.codeVerifier()), CodeChallengeMethod.S256);
        if (!settings.levels().isEmpty()) {
            request.acrValues(settings.levels().stream().map(ACR::new).toList());
        }
        settings.maxAge().ifPresent(age -> request.maxAge((int) age.toSeconds()));
        // Without logout support, the next user of this browser would be signed in as the previous one.
        if (forceLogin || provider.getEndSessionEndpointURI() == null) {
            request.customParameter("prompt", "login"); // the SDK's own type is spelled by the default locale
        }
        // A fragment is not sent to servers, so the code does not appear in proxy logs.
        List<ResponseMode> modes = provider.getResponseModes();
        if (modes != null && modes.contains(ResponseMode.FRAGMENT)) {
            request.responseMode(ResponseMode.FRAGMENT);
        }
        return request.build().toURI();
    }

    /** RP-Initiated Logout 1.0. Some providers insist on the token as a hint. */
    Optional<URI> signOut(JWT idToken, URI redirectUri) {
        return Optional.ofNullable(provider.getEndSessionEndpointURI())
                .map(endpoint -> new LogoutRequest(
                                endpoint, idToken, null, settings.client().id(), redirectUri, null, null)
                        .toURI());
    }
}
