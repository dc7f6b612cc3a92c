package org.tallystick.application.internal.openid;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Configuration of the relying party. The builder of {@code OpenIdProvider} documents and validates the values.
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
