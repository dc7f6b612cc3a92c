package org.tallystick.gateway.internal.request;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.model.Bytes;

class AuthorizedRequestTest {
    @Test
    void aBodyOfTinyValuesIsNotParsedToItsEnd() {
        AuthorizedRequest request =
                TestRequests.anonymous(TestRequests.head("POST", "/", Map.of("content-type", "application/json")));
        request.progress()
                .setBody(Bytes.utf8("[" + "[],".repeat(200_000) + "0]").toArray());

        assertThatThrownBy(request::takeJson).hasMessageContaining("more than 150000 values");
    }
}
