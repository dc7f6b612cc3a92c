package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.testkit.architecture.PackageCycles;

/** The CLI owns its process, so the other rules for library modules do not apply. */
@Tag("architecture")
class CliArchitectureTest {
    @Test
    void hasNoImportCycleBetweenPackages() {
        assertThat(PackageCycles.in(Path.of("src/main/java")))
                .as("import cycles; move what is shared to a lower package, in the order of package-info.java")
                .isEmpty();
    }
}
