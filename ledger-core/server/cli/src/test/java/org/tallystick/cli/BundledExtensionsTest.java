package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.NodeExtension;
import org.tallystick.node.Setting;

class BundledExtensionsTest {
    private final List<NodeExtension> bundled = ServiceLoader.load(NodeExtension.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    private static String moduleOf(NodeExtension extension) {
        return extension.getClass().getPackageName().split("\\.")[2];
    }

    @Test
    void theCliHasAllExtensions() {
        assertThat(bundled).map(BundledExtensionsTest::moduleOf).containsExactlyInAnyOrder("anchor", "ballot", "relay");
    }

    @Test
    void aNodeWithoutAnExtensionNamesItsArtifactForEachOfItsSettings() {
        for (NodeExtension extension : bundled) {
            for (Setting setting : extension.settings()) {
                assertThatThrownBy(
                                () -> ExtensionRegistry.of().requireExtensionsFor("", setting.key()::equals),
                                "%s",
                                setting)
                        .hasMessageContaining("add org.tallystick:tallystick-" + moduleOf(extension) + ",");
            }
        }
    }
}
