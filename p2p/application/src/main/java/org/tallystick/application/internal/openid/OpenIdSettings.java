package org.tallystick.application.internal.openid;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a relying party talks to its provider. The builder of {@code OpenIdProvider} explains and checks the values.
 *
 * @param levels the accepted values of {@code acr}; empty accepts all
 */
public record OpenIdSettings(
        URI issuer,
        ClientCredentials client,
        List<String> scopes,
        List<String> levels,
        ClaimNames claims,
        Optional<Duration> maxAge,
        Duration timeout) {}
