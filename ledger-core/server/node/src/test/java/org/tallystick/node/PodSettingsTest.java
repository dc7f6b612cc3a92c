package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.internal.tenant.PodSet;

class PodSettingsTest {
    @TempDir
    private Path directory;

    private Optional<PodSet> read(Map<Setting, String> changes) {
        Map<Setting, String> given = new HashMap<>(Map.of(
                Setting.DIRECTORY, directory.toString(),
                Setting.HOST_LISTEN, "0.0.0.0:1",
                Setting.HOST_POD, "hosts-2-12",
                Setting.HOST_POD_ADDRESS, "hosts-{}:1"));
        given.putAll(changes);
        return new PodSettings(new NodeSettings("", given)).read();
    }

    @Test
    void theNumberOfPodsIsReadEachTimeAndNeverGuessed() throws IOException {
        assertThat(read(Map.of(Setting.HOST_POD, ""))).isEmpty();
        assertThatThrownBy(() -> read(Map.of())).hasMessageContaining("change host.pods-file");
        for (String wrong : List.of("", "0", "three", "1001")) {
            Files.writeString(directory.resolve("pods"), wrong);
            assertThatThrownBy(() -> read(Map.of())).hasMessageContaining("change host.pods-file");
        }
        Files.writeString(directory.resolve("pods"), "3\n");
        assertThat(read(Map.of())).contains(new PodSet(12, 3, "hosts-{}:1"));
    }

    @Test
    void aWrongSettingIsNamed() {
        Map.of(Setting.HOST_POD, "hosts", Setting.HOST_POD_ADDRESS, "hosts:1", Setting.HOST_LISTEN, "")
                .forEach((setting, value) -> assertThatThrownBy(() -> read(Map.of(setting, value)))
                        .hasMessageContaining("change " + setting.key() + ":"));
    }
}
