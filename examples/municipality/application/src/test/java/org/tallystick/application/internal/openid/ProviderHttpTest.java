package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.application.internal.DrippingServer;

class ProviderHttpTest {
    private final ProviderHttp http = new ProviderHttp(Duration.ofMinutes(1));
    private ScriptedProvider provider;
    private URI keys;

    @BeforeEach
    void start() throws IOException {
        provider = new ScriptedProvider();
        keys = provider.issuer.resolve("/keys");
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void givesUpOnSilence() {
        provider.on("/keys", exchange -> {});
        ProviderHttp impatient = new ProviderHttp(Duration.ofMillis(20));
        assertThatIOException().isThrownBy(() -> impatient.get(keys)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void readsUpToItsLimit() throws IOException {
        provider.respond("/keys", 200, " ".repeat(ProviderHttp.MAX_RESPONSE_BYTES));
        assertThat(http.get(keys)).hasSize(ProviderHttp.MAX_RESPONSE_BYTES);
        provider.respond("/keys", 200, " ".repeat(ProviderHttp.MAX_RESPONSE_BYTES + 1));
        assertThatIOException().isThrownBy(() -> http.get(keys)).withMessageContaining("more than");
    }

    @Test
    void followsNoRedirect() {
        provider.on("/keys", exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            ScriptedProvider.send(exchange, 302, "{}");
        });
        assertThatIOException().isThrownBy(() -> http.get(keys)).withMessageContaining("302");
        assertThat(provider.receivedAt("/elsewhere")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anEndlessResponseBlocksNeitherTheCallerNorTheConnection(DrippingServer.Part part) throws IOException {
        try (DrippingServer server = new DrippingServer(part)) {
            ProviderHttp impatient = new ProviderHttp(Duration.ofMillis(100));

            assertThatIOException()
                    .isThrownBy(() -> impatient.get(server.address()))
                    .withMessageContaining("timed out");

            server.awaitNoClient();
        }
    }
}
