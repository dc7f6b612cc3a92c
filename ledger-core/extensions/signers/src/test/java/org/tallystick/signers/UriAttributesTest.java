package org.tallystick.signers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Bytes;

class UriAttributesTest {
    private static UriAttributes parse(String text) {
        return UriAttributes.parse(text, ";", List.of("token", "id"));
    }

    @Test
    void percentSignsGiveAnyBytesAndNothingElseIsDecoded() {
        UriAttributes attributes = parse("token=a+b=c%20%C3%ab%2520;id=%00%ff");

        assertThat(attributes.text("token")).contains("a+b=c ë%20");
        assertThat(attributes.bytes("id")).contains(Bytes.fromHex("00ff"));
    }

    @Test
    void aMissingAttributeIsNamedWithItsMeaning() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("").required("token", "LABEL"))
                .withMessage("the address needs token=LABEL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9876",
                "pin-value=9876",
                "9876=a",
                "id=9876;id=9876",
                "id=9876;",
                "id=9876;token=",
                "id=9876%",
                "id=9876%4",
                "id=%x9876"
            })
    void anErrorIsRejectedWithoutRepeatingWhatMayBeAPin(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(text)).withMessageNotContaining("9876");
    }
}
