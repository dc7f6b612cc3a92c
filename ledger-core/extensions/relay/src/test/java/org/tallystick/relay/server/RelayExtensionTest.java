package org.tallystick.relay.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.node.NodeSettings;

class RelayExtensionTest {
    private static NodeSettings of(String bridges) {
        return new NodeSettings("", Map.of(RelayExtension.BRIDGES, bridges));
    }

    @Test
    void eachSourceGetsOneRelay() {
        assertThat(RelayExtension.relays(
                        of("delft/pass:books/Guarantee, gouda, delft/pass:books/Claim"), name -> Optional.empty()))
                .extracting(relay -> relay.metrics().get(0).labels().get("source"))
                .containsExactly("delft", "gouda");
        assertThat(RelayExtension.relays(of(""), name -> Optional.empty())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delft/pass", "Delft", "delft/pass:books", "delft/Pass:books/Claim"})
    void aWrongRouteNamesTheSetting(String route) {
        assertThatThrownBy(() -> new RelayExtension().validate(of(route))).hasMessageContaining("change bridges");
    }

    @Test
    void aSingleNodeDoesNotIgnoreIt() {
        assertThatThrownBy(() -> of("delft").addServices(new LedgerBuilder(), Optional.empty()))
                .hasMessageContaining("only to a tenant");
    }
}
