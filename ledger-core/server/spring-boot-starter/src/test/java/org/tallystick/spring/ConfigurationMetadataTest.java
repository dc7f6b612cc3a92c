package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.server.AnchorExtension;
import org.tallystick.ballot.server.BallotExtension;
import org.tallystick.codec.JsonText;
import org.tallystick.node.NodeExtension;
import org.tallystick.node.Setting;
import org.tallystick.relay.server.RelayExtension;

/**
 * Generates Spring's configuration metadata from the declared settings. Each jar has its own file, so an IDE offers only the
 * settings of the extensions that an application has. After a failure, copy the generated file that the message names.
 */
class ConfigurationMetadataTest {
    private static final String FILE = "src/main/resources/META-INF/spring-configuration-metadata.json";

    @Test
    void theStarterDescribesItsOwnSettingsAndThoseOfTheNode() throws IOException {
        List<Setting> settings = new ArrayList<>(StarterProperties.ALL);
        settings.addAll(Setting.builtIn());

        assertDescribes(Path.of(FILE), "starter", settings);
    }

    @Test
    void eachExtensionDescribesItsSettings() throws IOException {
        Map<String, NodeExtension> byModule =
                Map.of("anchor", new AnchorExtension(), "ballot", new BallotExtension(), "relay", new RelayExtension());

        for (String module : byModule.keySet()) {
            assertDescribes(
                    Path.of("../../extensions", module, FILE),
                    module,
                    byModule.get(module).settings());
        }
    }

    private static void assertDescribes(Path checkedIn, String name, List<Setting> settings) throws IOException {
        List<?> properties = settings.stream()
                .filter(setting -> !setting.is(Setting.Trait.CLI_ONLY))
                .map(ConfigurationMetadataTest::propertyOf)
                .toList();
        Path generated = Files.writeString(
                Path.of("target", name + "-configuration-metadata.json"),
                JsonText.print(Map.of("properties", properties)));
        assertThat(checkedIn).hasSameTextualContentAs(generated);
    }

    private static Object propertyOf(Setting setting) {
        return JsonText.object(
                "name",
                "tallystick." + setting.key(),
                "type",
                typeOf(setting),
                "defaultValue",
                setting.preset().isEmpty() ? null : setting.preset(),
                "description",
                setting.meaning() + ".");
    }

    private static String typeOf(Setting setting) {
        if (setting.equals(StarterProperties.CLIENT_HEADERS)) {
            return "java.util.Map<java.lang.String,java.lang.String>";
        } else if (setting.is(Setting.Trait.LIST)) {
            return "java.util.List<java.lang.String>";
        } else if (setting.preset().matches("true|false")) {
            return "java.lang.Boolean";
        }
        return setting.preset().matches("[0-9]+") ? "java.lang.Long" : "java.lang.String";
    }
}
