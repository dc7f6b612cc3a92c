package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class JwsTest {
    @Test
    void base64HasOneForm() throws Exception {
        assertThat(Jws.fromBase64("_w").toHex()).isEqualTo("ff");
        for (String text : List.of("_w==", "_x", "/w", "_", "_w\n")) {
            assertThatExceptionOfType(MalformedException.class).as(text).isThrownBy(() -> Jws.fromBase64(text));
        }
    }

    @Test
    void aHeaderNamesEs256OnceAndNoExtension() throws Exception {
        assertThat(Jws.read(Jws.sign(Delft.PHONE, "a", Map.of(), Map.of())).isSignedBy(Delft.PHONE.publicKey()))
                .isTrue();
        List<String> headers = List.of(
                "{}",
                "[]",
                "{\"alg\":\"HS256\"}",
                "{\"alg\":\"none\",\"alg\":\"ES256\"}",
                "{\"alg\":\"ES256\",\"crit\":[]}");
        for (String header : headers) {
            assertThatExceptionOfType(MalformedException.class)
                    .as(header)
                    .isThrownBy(() -> Jws.read(Jws.base64(Bytes.utf8(header)) + ".e30."));
        }
    }
}
