package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Bytes;

/** What needs no node. {@code GatewayRelayIT} runs a relay. */
class RelayTest {
    private static Relay relayWith(List<URI> others) {
        return new Relay(ledger -> null, others);
    }

    /** These addresses become part of a content security policy. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "example.org",
                "ftp://example.org",
                "https://user:secret@example.org",
                "https://example.org/a;script-src",
                "https://example.org/?a",
                "https://example.org/#a"
            })
    void anotherRelayIsNamedByItsGatewayAlone(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> relayWith(List.of(URI.create(address))))
                .withMessageNotContaining("secret");
    }

    @Test
    void thereAreAtMostFifteenOthers() {
        URI gateway = URI.create("https://example.org:8443/ledger/");
        assertThat(relayWith(Collections.nCopies(15, gateway)).others()).hasSize(15);
        assertThatIllegalArgumentException().isThrownBy(() -> relayWith(Collections.nCopies(16, gateway)));
    }

    @Test
    void beforeItsStartItHasMetricsAndAcceptsNoBallot() {
        try (Relay relay = relayWith(List.of())) {
            assertThat(relay.warnings()).isEmpty();
            assertThat(relay.metrics()).hasSameSizeAs(Relay.Verdict.values());
            assertThatIllegalStateException().isThrownBy(() -> relay.cast("Referendum2345", Bytes.EMPTY));
        }
    }
}
