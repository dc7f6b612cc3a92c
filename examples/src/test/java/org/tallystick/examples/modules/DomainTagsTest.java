package org.tallystick.examples.modules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A domain separation tag has one purpose, so the sources of each language spell it once. */
@Tag("architecture")
class DomainTagsTest {
    private static final Pattern JAVA_TAG = Pattern.compile("\"tallystick/([^\"(\\\\]+)");
    private static final Pattern JAVASCRIPT_TAG = Pattern.compile("\\btag\\('([^']+)'\\)");
    private static final Pattern COMMENT = Pattern.compile("\\s*(/?\\*|//).*");

    @Test
    void noTagHasTwoUsesOrIsThePrefixOfAnother() throws IOException {
        List<String> tags = tagsIn(".java", JAVA_TAG);

        assertThat(tags).contains("block", "tx/1 ", "binds").doesNotHaveDuplicates();
        for (String tag : tags) {
            assertThat(tags).filteredOn(other -> other.startsWith(tag)).containsExactly(tag);
        }
    }

    @Test
    void theJavaScriptClientUsesEachOfTheseTagsOnce() throws IOException {
        List<String> tags = tagsIn(".js", JAVASCRIPT_TAG);

        assertThat(tags).contains("state", "proof").doesNotHaveDuplicates();
        assertThat(tagsIn(".java", JAVA_TAG).stream().map(String::strip)).containsAll(tags);
    }

    /** Returns each occurrence in the main sources, without the common prefix. */
    private static List<String> tagsIn(String extension, Pattern literal) throws IOException {
        List<String> tags = new ArrayList<>();
        for (MavenModule module : MavenModule.all()) {
            for (Path file : sources(module.resolve("src/main"), extension)) {
                Files.readAllLines(file).stream()
                        .filter(line -> !COMMENT.matcher(line).matches())
                        .flatMap(line -> literal.matcher(line).results())
                        .forEach(match -> tags.add(match.group(1)));
            }
        }
        return tags;
    }

    private static List<Path> sources(Path folder, String extension) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(extension)).toList();
        }
    }
}
