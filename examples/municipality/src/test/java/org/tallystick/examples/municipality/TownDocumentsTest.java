package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TownDocumentsTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT))(?:[.#](\\w+))?`");

    private static Stream<Path> documents() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("docs"))) {
            return Stream.concat(Stream.of(Path.of("README.md"), Path.of("privacy.md")), pages)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()
                    .stream();
        }
    }

    @Test
    void theTestsThatDocumentsNameExist() throws IOException {
        Map<String, Path> tests = new HashMap<>();
        for (Path folder : testFolders()) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.forEach(file -> tests.put(file.getFileName().toString(), file));
            }
        }
        List<String> missing = new ArrayList<>();
        for (Path document : documents().toList()) {
            for (MatchResult named :
                    NAMED_TEST.matcher(Files.readString(document)).results().toList()) {
                Path test = tests.get(named.group(1) + ".java");
                if (test == null
                        || (named.group(2) != null && !Files.readString(test).contains(" " + named.group(2) + "("))) {
                    missing.add(document + ": " + named.group());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static List<Path> testFolders() throws IOException {
        Path root = Path.of("../..");
        return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(module -> root.resolve(module.group(1)).resolve("src/test/java"))
                .filter(Files::isDirectory)
                .toList();
    }
}
