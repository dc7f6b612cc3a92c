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
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.model.SafeText;
import org.tallystick.support.ThrottledLogger;

/**
 * Cache of the provider's metadata (OpenID Connect Discovery 1.0). It is loaded lazily, so an application can start while its
 * provider is down. Failures are cached too, which limits the requests and log entries that unauthenticated clients can cause.
 * Thread-safe.
 */
public final class ProviderDiscovery {
    static final Duration CACHE_TTL = Duration.ofMinutes(5);
    static final Duration FAILURE_BACKOFF = Duration.ofSeconds(5);

    private final ThrottledLogger log = SystemAdapter.newLogger(ProviderDiscovery.class);
    private final URI issuer;
    private final ProviderHttp http;
    private final Clock clock;
    private volatile CachedMetadata last = new CachedMetadata(Optional.empty(), Instant.MIN);

    private record CachedMetadata(Optional<OIDCProviderMetadata> metadata, Instant expiresAt) {}

    public ProviderDiscovery(URI issuer, ProviderHttp http, Clock clock) {
        this.issuer = issuer;
        this.http = http;
        this.clock = clock;
    }

    /** Whether {@link #metadata} would currently return without a request. */
    public boolean isFresh() {
        return clock.instant().isBefore(last.expiresAt());
    }

    /** Returns empty while the provider is unreachable or its metadata is invalid. */
    public Optional<OIDCProviderMetadata> metadata() {
        if (!isFresh()) {
            try {
                last = new CachedMetadata(Optional.of(read()), clock.instant().plus(CACHE_TTL));
            } catch (IOException | ParseException | IllegalArgumentException e) {
                log.warn(
                        "Users cannot sign in: the metadata of {} is not usable: {}",
                        issuer,
                        SafeText.line(e.toString()));
                last = new CachedMetadata(Optional.empty(), clock.instant().plus(FAILURE_BACKOFF));
            }
        }
        return last.metadata();
    }

    private OIDCProviderMetadata read() throws IOException, ParseException {
        URI address = URI.create(issuer.toString().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(http.get(address));
        if (!metadata.getIssuer().getValue().equals(issuer.toString())) {
            throw new ParseException(
                    "it declares the issuer " + metadata.getIssuer() + ", which differs from the configured issuer");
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
