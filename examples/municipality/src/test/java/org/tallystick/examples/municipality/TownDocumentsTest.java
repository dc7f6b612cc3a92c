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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TownDocumentsTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(#[^)]*)?\\)");
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT))(?:[.#](\\w+))?`");

    static Stream<Path> documents() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("docs"))) {
            return Stream.concat(Stream.of(Path.of("README.md"), Path.of("privacy.md")), pages)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("documents")
    void linksLeadToFiles(Path document) throws IOException {
        assertThat(LINK.matcher(Files.readString(document)).results())
                .allSatisfy(link ->
                        assertThat(document.resolveSibling(link.group(1))).exists());
    }

    @Test
    void theTestsThatDocumentsNameExist() throws IOException {
        Map<String, Path> tests = new HashMap<>();
        for (String module : List.of(
                ".",
                "demo",
                "../acceptance",
                "../../ledger-core/extensions/contracts",
                "../../ledger-core/server/application")) {
            try (Stream<Path> files = Files.walk(Path.of(module, "src/test/java"))) {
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
}
