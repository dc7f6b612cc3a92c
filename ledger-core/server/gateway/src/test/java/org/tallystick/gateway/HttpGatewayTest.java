package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.bootstrap.HttpGateway;

class HttpGatewayTest {
    private final HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);

    @Test
    void beforeItsStartItHasNoAddressAndNothingToReport() {
        assertThatIllegalStateException().isThrownBy(gateway::uri).withMessageContaining("LedgerBuilder.service");
        assertThat(gateway.warnings()).isEmpty();
        assertThat(gateway.metrics()).isEmpty();
    }

    @Test
    void beyondLoopbackItNeedsBothTlsAndAnAddress() throws Exception {
        HttpGateway onlyTls = HttpGateway.listen("0.0.0.0", 0).tls(SSLContext.getInstance("TLS"));
        HttpGateway onlyAddress = HttpGateway.listen("0.0.0.0", 0).address(URI.create("https://ledger.example"));

        for (HttpGateway incomplete : List.of(onlyTls, onlyAddress)) {
            assertThatThrownBy(() -> incomplete.start(/* ledger= */ null))
                    .hasMessageContaining("needs TLS and its public address");
        }
    }

    @Test
    void itIsLocalOnlyWithoutAnyWayFromOtherMachines() {
        URI local = URI.create("http://localhost:8080/town");
        URI remote = URI.create("https://127.0.0.1.example.org");

        assertThat(gateway.isLocal()).isTrue();
        assertThat(gateway.address(local).isLocal()).isTrue();
        assertThat(gateway.address(remote).isLocal()).isFalse();
        assertThat(HttpGateway.listen("0.0.0.0", 0).address(local).isLocal()).isFalse();
        assertThat(HttpGateway.listen("::1", 0).trustedProxy("127.0.0.1").isLocal())
                .isFalse();
    }

    @Test
    void limitsHaveLowerBounds() {
        Duration shortest = Duration.ofMillis(100);

        assertThat(new GatewayLimits(2, 1, shortest).timeout()).isEqualTo(shortest);
        assertThatIllegalArgumentException().isThrownBy(() -> new GatewayLimits(1, 1, shortest));
        assertThatIllegalArgumentException().isThrownBy(() -> new GatewayLimits(2, 0, shortest));
        assertThatIllegalArgumentException().isThrownBy(() -> new GatewayLimits(2, 1, shortest.minusMillis(1)));
    }
}
