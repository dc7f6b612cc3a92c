package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class Base45Test {
    @Test
    void theExamplesOfTheRfc() throws Exception {
        Map<String, String> examples =
                Map.of("AB", "BB8", "Hello!!", "%69 VD92EX0", "base-45", "UJCLQE7W581", "ietf!", "QED8WEX0", "", "");
        for (Map.Entry<String, String> example : examples.entrySet()) {
            assertThat(Base45.encode(Bytes.utf8(example.getKey()))).isEqualTo(example.getValue());
            assertThat(Base45.decode(example.getValue())).isEqualTo(Bytes.utf8(example.getKey()));
        }
    }

    @Test
    void spacesAtTheEdgeAreDigits() throws Exception {
        assertThat(Base45.decode(" 00").toHex()).isEqualTo("0024");
        assertThat(Base45.decode("0 0").toHex()).isEqualTo("0654");
    }

    @Test
    void everyOtherTextIsRejected() {
        for (String text : List.of("GGW", "0", "BB80", "V5", "bb8", "BB8\n", "B_8", "ÉÉ")) {
            assertThatExceptionOfType(MalformedException.class).as(text).isThrownBy(() -> Base45.decode(text));
        }
    }
}
