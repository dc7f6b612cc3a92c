package org.tallystick.application.internal.openid;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;

/**
 * The provider's metadata (OpenID Connect Discovery 1.0). It is read when first needed, so an application starts while its
 * provider is away. A failure is remembered too, so that strangers cause few requests and few lines in the log. Thread-safe.
 */
final class ProviderDiscovery {
    static final Duration LIFETIME = Duration.ofMinutes(5);
    static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ProviderDiscovery.class);

    private final URI issuer;
    private final ProviderHttp http;
    private final Clock clock;
    private volatile Reading last = new Reading(Optional.empty(), Instant.MIN);

    private record Reading(Optional<OIDCProviderMetadata> metadata, Instant goodUntil) {}

    ProviderDiscovery(URI issuer, ProviderHttp http, Clock clock) {
        this.issuer = issuer;
        this.http = http;
        this.clock = clock;
    }

    /** Whether {@link #metadata} would now answer without a request. */
    boolean isFresh() {
        return clock.instant().isBefore(last.goodUntil());
    }

    /** Empty while the provider is away, or describes itself wrongly. */
    Optional<OIDCProviderMetadata> metadata() {
        if (!isFresh()) {
            try {
                last = new Reading(Optional.of(read()), clock.instant().plus(LIFETIME));
            } catch (IOException | ParseException | IllegalArgumentException e) {
                LOG.warn(
                        "Staff cannot sign in: the metadata of {} is not usable: {}",
                        issuer,
                        SafeText.line(e.toString()));
                last = new Reading(Optional.empty(), clock.instant().plus(PAUSE_AFTER_FAILURE));
            }
        }
        return last.metadata();
    }

    private OIDCProviderMetadata read() throws IOException, ParseException {
        URI address = URI.create(issuer.toString().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(http.get(address));
        if (!metadata.getIssuer().getValue().equals(issuer.toString())) {
            throw new ParseException("it names the issuer " + metadata.getIssuer() + ", which must be the setting");
        }
        Stream<URI> required = Stream.of(
                metadata.getAuthorizationEndpointURI(), metadata.getTokenEndpointURI(), metadata.getJWKSetURI());
        Stream<URI> optional = Stream.of(metadata.getUserInfoEndpointURI(), metadata.getEndSessionEndpointURI())
                .filter(Objects::nonNull);
        if (!Stream.concat(required, optional).allMatch(ProviderHttp::isSecure)) {
            throw new ParseException("an endpoint is missing, or has no TLS");
        }
        return metadata;
    }
}
