package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.Signer;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.node.SettingException;

class BrandingTest {
    @TempDir
    private Path directory;

    private record GivenValues(Path directory, Map<String, String> options) implements Values {
        @Override
        public String text(String key) {
            return options.getOrDefault(key, "");
        }

        @Override
        public <T> T read(String key, Function<String, T> parser) {
            try {
                return parser.apply(text(key));
            } catch (IllegalArgumentException e) {
                throw wrong(key, e.getMessage());
            }
        }

        @Override
        public Path path(String key) {
            return directory.resolve(text(key));
        }

        @Override
        public SettingException wrong(String key, String why) {
            return new SettingException(key + ": " + why);
        }

        @Override
        public Signer signer(String name) {
            throw new UnsupportedOperationException();
        }
    }

    private Map<String, URL> filesWith(Map<String, String> options) {
        return Branding.files(new GivenValues(directory, options), Map.of("town", "Delft"));
    }

    private static String textOf(URL file) throws IOException {
        try (InputStream in = file.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theSettingsReplaceFilesOfTheKit() throws IOException {
        Files.writeString(directory.resolve("Arms.SVG"), "<svg/>");
        Map<String, URL> files = filesWith(Map.of(
                "brand.logo", "Arms.SVG",
                "brand.colour", "#154273",
                "brand.privacy", "https://example.org/privacy",
                "brand.names", "audit = The \"Audit\" Office;"));

        assertThat(files).containsOnlyKeys("logo.svg", "kit/brand.css", "kit/brand-settings.js");
        assertThat(Pages.ofKit()).containsKeys("kit/brand.css", "kit/brand-settings.js");
        assertThat(textOf(files.get("logo.svg"))).isEqualTo("<svg/>");
        assertThat(textOf(files.get("kit/brand.css"))).contains("--accent: #154273", "prefers-color-scheme: dark");
        assertThat(textOf(files.get("kit/brand-settings.js")))
                .contains("\"logo.svg\"", "\"Delft\"", "The \\\"Audit\\\" Office", "example.org")
                .doesNotContain("accessibility");
    }

    @ParameterizedTest
    @CsvSource({
        "brand.logo, missing.svg, does not exist",
        "brand.logo, node.p12, must end with .svg or .png",
        "brand.colour, #ffb612, contrast",
        "brand.colour, blue, six hexadecimal digits",
        "brand.privacy, http://example.org, https://",
        "brand.accessibility, javascript:alert(1), must end with .html",
        "brand.names, town, ID=NAME"
    })
    void aWrongSettingStopsTheStart(String key, String value, String remedy) {
        assertThatThrownBy(() -> filesWith(Map.of(key, value)))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(key, remedy);
    }
}
