package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BridgeSettingsTest {
    private static BridgeSettings of(String bridges) {
        return new BridgeSettings(new NodeSettings("", Map.of(Setting.BRIDGES, bridges)));
    }

    @Test
    void eachSourceGetsOneRelay() {
        assertThat(of("delft/pass:books/Guarantee, gouda, delft/pass:books/Claim")
                        .relays(name -> Optional.empty()))
                .extracting(relay -> relay.metrics().get(0).labels().get("source"))
                .containsExactly("delft", "gouda");
        assertThat(of("").relays(name -> Optional.empty())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delft/pass", "Delft", "delft/pass:books", "delft/Pass:books/Claim"})
    void aWrongRouteNamesTheSetting(String route) {
        assertThatThrownBy(() -> of(route).relays(name -> Optional.empty())).hasMessageContaining("change bridges");
    }

    @Test
    void aSingleNodeDoesNotIgnoreIt() {
        assertThatThrownBy(of("delft")::requireNone).hasMessageContaining("only to a tenant");
    }
}
