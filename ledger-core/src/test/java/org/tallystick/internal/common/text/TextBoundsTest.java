package org.tallystick.internal.common.text;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextBoundsTest {
    @Test
    void bytesAreCountedAndNotCharacters() {
        TextBounds.requireUtf8("😀", 4, 4, "a name");
        TextBounds.requireUtf8("\u007f\u0080\u07ff\u0800\uffff", 11, 11, "a name");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextBounds.requireUtf8("ëë", 1, 3, "a name"))
                .withMessageStartingWith("a name has 1 to 3 bytes of UTF-8, not 4");
        assertThatIllegalArgumentException().isThrownBy(() -> TextBounds.requireUtf8("", 1, 3, "a name"));
    }

    @Test
    void halfOfASurrogatePairIsNotTakenForAQuestionMark() {
        for (String half : List.of("😀".substring(0, 1), "😀".substring(1))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> TextBounds.requireUtf8(half, 0, 9, "a name"))
                    .withMessageContaining("unpaired surrogate");
        }
    }

    @Test
    void asciiIsPrintableAndRejectedTextCannotForgeALogLine() {
        TextBounds.requireAscii(" a~", 3, "a label");
        for (String text : List.of("", "abcd", "ë", "\u007f", "a\nb")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> TextBounds.requireAscii(text, 3, "a label"))
                    .withMessageNotContaining("\n");
        }
    }
}
