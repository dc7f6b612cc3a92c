package org.tallystick.application.mail;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressVerifierTest {
    @ParameterizedTest
    @ValueSource(strings = {"a@example.nl", "j.de-vries+pas@post.example.nl", "o'neil@example.org"})
    void acceptsPlainAddresses(String text) {
        assertThat(AddressVerifier.isAddress(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a",
                "a@b",
                "a@b.nl,c@d.nl",
                "A <a@b.nl>",
                "a@b.nl\nBcc: c@d.nl",
                "a..b@c.nl",
                "a@[127.0.0.1]"
            })
    void rejectsListsNamesAndHeaders(String text) {
        assertThat(AddressVerifier.isAddress(text)).isFalse();
    }
}
