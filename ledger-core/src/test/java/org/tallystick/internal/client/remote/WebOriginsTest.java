package org.tallystick.internal.client.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebOriginsTest {
    @ParameterizedTest
    @CsvSource({
        "https://Town.Example:443/, https://town.example",
        "http://town.example:80, http://town.example",
        "http://town.example:443, http://town.example:443",
        "https://[::1]:8443/Ledger/a.b, https://[::1]:8443/Ledger/a.b/",
        "https://town.example/apple/, https://town.example/apple/"
    })
    void anAddressGetsTheFormThatBrowsersSend(String given, String expected) {
        assertThat(WebOrigins.normalize(URI.create(given))).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "town.example",
                "ftp://town.example",
                "https://town.example@evil.example",
                "https://town.example/?a",
                "https://town.example/#a",
                "https://town.example/a/../b",
                "https://town.example/%2e%2e",
                "https://town.example//a",
                "https://town.example/v1",
                "https://town.example/app/town"
            })
    void anAddressThatCouldMeanAnotherPlaceIsRejected(String address) {
        assertThatIllegalArgumentException().isThrownBy(() -> WebOrigins.normalize(URI.create(address)));
    }

    @Test
    void noNameThatANameServerDecidesIsLoopback() {
        assertThat(List.of("localhost", "127.8.0.1", "::1", "[::1]")).allMatch(WebOrigins::isLoopback);
        assertThat(List.of("localhost.evil.example", "127.0.0.1.evil.example", "evil-localhost", "0.0.0.0", ""))
                .noneMatch(WebOrigins::isLoopback);
    }
}
