package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"keys=C:\\temp\\node.p12", "keys = ..\\node.p12", "keys=my\\users\\node.p12"})
    void aWindowsPathWithSingleBackslashesIsRejected(String line) throws IOException {
        Files.writeString(directory.resolve(SettingsFile.NAME), "# A node\r\n" + line + "\r\n");

        assertThatThrownBy(() -> SettingsFile.read(directory))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("write a path with / or with doubled backslashes");
    }

    @Test
    void aWindowsPathIsReadAsItWasWritten() throws IOException {
        Map<String, String> values = Map.of("keys", "C:\\users\\José de Vries\\node.p12", "account", "..\\a.p12");

        SettingsFile.write(directory, values);

        assertThat(SettingsFile.read(directory)).isEqualTo(values);
    }
}
