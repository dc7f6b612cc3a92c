package org.tallystick.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JsonTextTest {
    @Test
    void aListIsBrokenWhenItsLineWithTheLineBreakExceeds100Characters() {
        assertThat(JsonText.print(List.of("x".repeat(95)))).hasLineCount(1).hasSize(100);
        assertThat(JsonText.print(List.of("x".repeat(96)))).hasLineCount(3);
        assertThat(JsonText.print(List.of("\"".repeat(48)))).hasLineCount(3);
    }

    @Test
    void aFlatObjectMayTake250() {
        assertThat(JsonText.print(Map.of("a", "x".repeat(240)))).hasLineCount(1).hasSize(250);
        assertThat(JsonText.print(Map.of("a", "x".repeat(241)))).hasLineCount(3);
    }

    @Test
    void theEndOfALargeValueIsWrittenOnceHoweverDeepItLies() {
        AtomicInteger writings = new AtomicInteger();
        Object last = new Object() {
            @Override
            public String toString() {
                return "writing " + writings.incrementAndGet();
            }
        };

        String text = JsonText.print(Map.of("a", List.of(Map.of("b", List.of("x".repeat(100), last)))));

        assertThat(text).contains("writing 1");
    }
}
