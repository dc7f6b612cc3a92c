package org.tallystick.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.testkit.architecture.PackageCycles;

/** Applies the cycle rule to every module of the build, including programs, to which the other library rules do not apply. */
@Tag("architecture")
class ImportCyclesTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    static List<Path> mainSources() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::isDirectory)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("mainSources")
    void moduleHasNoImportCycleBetweenPackages(Path sources) {
        assertThat(PackageCycles.in(sources)).isEmpty();
    }
}
