package org.tallystick.examples.modules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the opening of {@code architecture.md} true. {@code LinksTest} checks that its links lead to files. */
@Tag("architecture")
class ArchitectureDocumentTest {
    private final String document =
            Files.readString(MavenModule.ROOT.resolve("ledger-core/docs/reference/architecture.md"));

    ArchitectureDocumentTest() throws IOException {}

    @Test
    void theDiagramShowsExactlyThePublishedLibraries() throws IOException {
        List<String> folders = MavenModule.all().stream()
                .filter(module -> module.isPublished() && Files.isDirectory(module.resolve("src/main")))
                .map(module -> module.path().replaceFirst("^ledger-core/(server|extensions)/", ""))
                .toList();

        assertThat(find("<b>(.*?)</b>")).containsExactlyInAnyOrderElementsOf(folders);
    }

    @Test
    void theReadingPathHasAtMostThirtyFiles() {
        assertThat(find("(?m)^\\| \\d+ \\| \\[`(\\w+)`]")).hasSizeBetween(1, 30).doesNotHaveDuplicates();
    }

    private List<String> find(String regex) {
        return Pattern.compile(regex)
                .matcher(document)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
