package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Hash;

/** Requests carry access tokens and personal data. These tests only configure a client, and send nothing. */
class PlainHttpTest {
    private final RemoteLedger.Builder builder = RemoteLedger.builder(Hash.ZERO);

    @ParameterizedTest
    @ValueSource(strings = {"ledger.example", "192.0.2.1:8640", "localhost.example", "127.0.0.1.example"})
    void anotherMachineNeedsTls(String host) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.gateways("http://" + host))
                .withMessageContaining("use https://");
        assertThatCode(() -> builder.gateways("https://" + host)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:8640", "pair.localhost", "127.0.0.2", "[::1]:8640"})
    void thisMachineNeedsNone(String host) {
        assertThatCode(() -> builder.gateways("http://" + host)).doesNotThrowAnyException();
    }
}
