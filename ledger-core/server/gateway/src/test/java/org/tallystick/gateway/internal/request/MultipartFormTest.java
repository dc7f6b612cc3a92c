package org.tallystick.gateway.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.request.MultipartForm.FormPart;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.Bytes;

class MultipartFormTest {
    private static final String TYPE = "multipart/form-data; boundary=b";
    private static final String FORM = """
        --b
        content-disposition: form-data; name=empty


        --b
        Content-Type: application/json
        Content-Disposition: form-data; name="text"; filename="x; name=y"

        "--b"

        --b--""".replace("\n", "\r\n");

    private static Map<String, FormPart> parse(String body) {
        return MultipartForm.parse(TYPE, Bytes.utf8(body), 2);
    }

    @Test
    void partsKeepTheirBytesHoweverTheBoundaryIsDeclared() {
        Map<String, FormPart> expected = Map.of(
                "empty", new FormPart(false, Bytes.EMPTY), "text", new FormPart(true, Bytes.utf8("\"--b\"\r\n")));
        assertThat(parse(FORM)).isEqualTo(expected);
        assertThat(MultipartForm.parse("Multipart/Form-Data; charset=UTF-8; boundary=\"b\"", Bytes.utf8(FORM), 2))
                .isEqualTo(expected);
    }

    @Test
    void aFormThatIsCutShortAnywhereIsRejected() {
        for (int length = 0; length < FORM.length(); length++) {
            String cut = FORM.substring(0, length);
            assertThatThrownBy(() -> parse(cut)).isInstanceOf(HttpProblem.class);
        }
    }

    @Test
    void aTextThatMayHaveLostLettersToItsCharsetIsRejected() {
        String latin = "--b\r\nContent-Disposition: form-data; name=name\r\n"
                + "Content-Type: text/plain; charset=ISO-8859-1\r\n\r\n?ahin\r\n--b--";
        assertThatThrownBy(() -> parse(latin)).hasMessageContaining("UTF-8");
        assertThat(parse(latin.replace("?", "S"))).hasSize(1);
        assertThat(parse(latin.replace("ISO-8859-1", "UTF-8"))).hasSize(1);
        assertThat(parse(latin.replace("=name", "=name; filename=a"))).hasSize(1);
    }

    @Test
    void partsAndTheirHeadsAreBounded() {
        assertThatThrownBy(() -> MultipartForm.parse(TYPE, Bytes.utf8(FORM), 1))
                .hasMessageContaining("at most 1 parts");
        assertThatThrownBy(() -> parse(FORM.replace("empty", "x".repeat(2_000))))
                .hasMessageContaining("bytes of headers");
        assertThatThrownBy(() -> parse(FORM.replace("empty", "text"))).hasMessageContaining("unique part names");
    }
}
