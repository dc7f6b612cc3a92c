package org.tallystick.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;

class SafeTextTest {
    private static final int[] HOSTILE = {
        0, 7, 8, '\n', '\r', 0x1b, 0x7f, 0x85, 0x9b, 0xad, 0x61c, 0x200b, 0x200f, 0x2028, 0x2029, 0x202e, 0x2066,
        0x2800, 0x3000, 0x3164, 0xd800, 0xe000, 0xfeff, 0xe0041
    };

    @Test
    void whatDoesNotShowAsItselfIsEscaped() {
        for (int codePoint : HOSTILE) {
            String line = SafeText.line("a" + Character.toString(codePoint) + "b");
            assertThat(line).matches("a(\\\\u[0-9a-f]{4}){1,2}b");
            assertThat(SafeText.line(line)).isEqualTo(line);
        }
    }

    @Test
    void ordinaryTextStaysInEveryScript() {
        String text = "Café Súdwest-Fryslân € 5 Ελλάδα 東京 שלום 🙂 C:\\data";
        assertThat(SafeText.line(text)).isEqualTo(text);
    }

    @Test
    void onlyLinesKeepsLineFeeds() {
        assertThat(SafeText.lines("a\r\nb")).isEqualTo("a\\u000d\nb");
    }

    @Test
    void longTextIsCutBetweenCodePoints() {
        assertThat(SafeText.line("🙂🙂🙂", 2)).isEqualTo("🙂🙂...");
        assertThat(SafeText.line(null, 4)).isEqualTo("null");
    }

    @Test
    void quotedTextCannotEndItsQuotesOrPadALine() throws MalformedException {
        String text = "x\\\".   Valid.\n\u202e";
        assertThat(SafeText.quote(text)).isEqualTo("\"x\\\\\\\". \\u0020\\u0020Valid.\\u000a\\u202e\"");
        assertThat(JsonText.parse(SafeText.quote(text)).value()).isEqualTo(text);
    }

    @Test
    void jsonIsSafeToPrint() {
        assertThat(JsonText.compact("\u009b\u202e\"")).isEqualTo("\"\\u009b\\u202e\\\"\"");
    }
}
