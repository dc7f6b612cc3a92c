package org.tallystick.gateway.internal.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenApiTest {
    /** Generators copy the title into their logs and into comments of the code. */
    @Test
    void theTitleHasNoControlCharacterOfTheLedgersName() {
        Map<String, Object> document =
                OpenApi.describe(List.of(), List.of(), "Fryslân\u001b[8m\n", URI.create("http://localhost/"));

        assertThat(((Map<?, ?>) document.get("info")).get("title")).isEqualTo("Tallystick: Fryslân\\u001b[8m\\u000a");
    }
}
