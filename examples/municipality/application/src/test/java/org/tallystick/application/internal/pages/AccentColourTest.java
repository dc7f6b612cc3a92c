package org.tallystick.application.internal.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.WebApplication;

class AccentColourTest {
    @Test
    void contrastIsThatOfWcag() {
        assertThat(new AccentColour(0).contrastOn(List.of(0xffffff))).isCloseTo(21, within(0.001));
        assertThat(new AccentColour(0x767676).contrastOn(List.of(0xffffff))).isCloseTo(4.54, within(0.005));
    }

    @Test
    void aColourWithTooLittleContrastIsRejectedWithOneThatPasses() {
        String message =
                catchThrowable(() -> AccentColour.forLightPages("#FFB612")).getMessage();
        String remedy = message.replaceFirst(".*use (#\\w+),.*", "$1");

        assertThat(message).contains("text needs 4.5:1");
        assertThat(AccentColour.forLightPages(remedy).hex()).isEqualTo(remedy);
        assertThatIllegalArgumentException().isThrownBy(() -> AccentColour.forDarkPages("#154273"));
        assertThatIllegalArgumentException().isThrownBy(() -> AccentColour.forLightPages("#000000; }"));
    }

    @Test
    void theTintForDarkPagesPassesTheirCheck() {
        AccentColour tint = AccentColour.forLightPages("#000000").tintForDarkPages();

        assertThat(AccentColour.forDarkPages(tint.hex())).isEqualTo(tint);
    }

    @Test
    void theBackgroundsAreThoseOfTheStyleSheet() throws IOException {
        try (InputStream in = WebApplication.class.getResourceAsStream("page.css")) {
            Stream<Integer> declared = Pattern.compile("--(?:page|card|good|warn|bad): #(\\w+);")
                    .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(found -> Integer.parseInt(found.group(1).replaceFirst("^fff$", "ffffff"), 16));

            assertThat(declared.distinct())
                    .containsExactlyElementsOf(Stream.concat(
                                    AccentColour.LIGHT_BACKGROUNDS.stream(), AccentColour.DARK_BACKGROUNDS.stream())
                            .toList());
        }
    }
}
