package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderDiscoveryTest {
    private final SteppingClock clock = new SteppingClock(Duration.ZERO);
    private ScriptedProvider provider;
    private ProviderDiscovery discovery;

    @BeforeEach
    void start() throws IOException {
        provider = new ScriptedProvider();
        discovery = new ProviderDiscovery(provider.issuer, new ProviderHttp(Duration.ofMinutes(1)), clock);
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void readsAgainOnlyWhenTheMetadataIsOld() {
        assertThat(discovery.metadata()).isPresent();
        provider.metadata.put("token_endpoint", provider.issuer + "/moved");
        assertThat(discovery.metadata().orElseThrow().getTokenEndpointURI()).hasPath("/token");

        clock.advance(ProviderDiscovery.CACHE_TTL);
        assertThat(discovery.metadata().orElseThrow().getTokenEndpointURI()).hasPath("/moved");
    }

    @Test
    void pausesAfterAFailureAndThenRecovers() {
        Object endpoint = provider.metadata.remove("token_endpoint");
        assertThat(discovery.metadata()).isEmpty();
        provider.metadata.put("token_endpoint", endpoint);
        assertThat(discovery.metadata()).isEmpty();
        assertThat(provider.received).hasSize(1);

        clock.advance(ProviderDiscovery.FAILURE_BACKOFF);
        assertThat(discovery.metadata()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "issuer, https://evil.example.org",
        "token_endpoint, http://login.example.org/token",
        "jwks_uri, file:///etc/passwd",
        "authorization_endpoint, javascript:alert(1)",
        "end_session_endpoint, javascript:alert(1)",
        "userinfo_endpoint, http://127.0.0.1.example.org/me"
    })
    void rejectsAnotherIssuerAndEndpointsWithoutTls(String name, String value) {
        provider.metadata.put(name, value);
        assertThat(discovery.metadata()).isEmpty();
    }
}
