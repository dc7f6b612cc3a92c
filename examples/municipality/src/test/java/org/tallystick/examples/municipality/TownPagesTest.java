package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TownPagesTest {
    private static final Path PAGES = Path.of("src/main/resources/org/tallystick/examples/municipality");

    @Test
    void everyFileOfThePagesIsServedAndNoOther() throws IOException {
        try (Stream<Path> files = Files.walk(PAGES)) {
            List<String> expected = files.filter(Files::isRegularFile)
                    .map(file -> PAGES.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(name -> !name.startsWith("demo/") && !name.endsWith(".d.ts"))
                    .toList();

            assertThat(TownPages.files().keySet()).containsExactlyInAnyOrderElementsOf(expected);
        }
    }
}
