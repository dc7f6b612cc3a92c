package org.tallystick.gateway.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.request.MultipartForm.FormPart;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.Bytes;

class JsonFormTest {
    private static final String NESTED = "[{\"a\": \"Ş],\\\"}\\\\\"}, null]";
    private static final String OBJECT = " { \"list\" : " + NESTED + " ,\n\"scan\":\"\\u002B\\/8\\u003d\" }";

    private static Map<String, FormPart> parse(String body) {
        return JsonForm.parse(Bytes.utf8(body).toArray(), 2, "scan"::equals);
    }

    @Test
    void membersKeepTheirBytesAndFilesAreDecoded() {
        assertThat(parse(OBJECT + "\n"))
                .isEqualTo(Map.of(
                        "list", new FormPart(true, Bytes.utf8(NESTED)),
                        "scan", new FormPart(false, Bytes.fromHex("fbff"))));
        assertThat(parse("{ }")).isEmpty();
    }

    @Test
    void anObjectThatIsCutShortAnywhereIsRejected() {
        for (int length = 0; length < OBJECT.length(); length++) {
            String cut = OBJECT.substring(0, length);
            assertThatThrownBy(() -> parse(cut)).isInstanceOf(HttpProblem.class);
        }
    }

    @Test
    void whatIsRejectedIsNotQuoted() {
        for (String body : List.of(
                "['Zoe']",
                "{}Zoe",
                "{'Zoe':1,}",
                "{'Zoe':1,'Zoe':1}",
                "{'a':1,'b':1,'Zoe':1}",
                "{'scan':null}",
                "{'scan':}",
                "{'scan':'Zoe!'}")) {
            assertThatThrownBy(() -> parse(body.replace('\'', '"')))
                    .isInstanceOf(HttpProblem.class)
                    .hasMessageNotContaining("Zoe");
        }
    }
}
