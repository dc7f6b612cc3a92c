package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes every change to the public API deliberate: it has to show up in the module's {@code api.txt}. */
@Tag("architecture")
class PublicApiTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final String UPDATE =
            "mvn test -pl examples -am -Dtest=PublicApiTest -Dsurefire.failIfNoSpecifiedTests=false -Dapi.update";

    /** The modules with Java sources that a release uploads. */
    static List<String> publishedModules() throws IOException {
        List<String> published = new ArrayList<>();
        for (MatchResult match : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .toList()) {
            Path module = ROOT.resolve(match.group(1));
            if (Files.isDirectory(module.resolve("src/main/java"))
                    && !Files.readString(module.resolve("pom.xml")).contains("<maven.deploy.skip>true")) {
                published.add(match.group(1));
            }
        }
        return published;
    }

    @ParameterizedTest
    @MethodSource("publishedModules")
    void theListingMatchesTheSources(String module) throws IOException {
        Path file = ROOT.resolve(module).resolve("api.txt");
        String listing = ApiListing.of(ROOT.resolve(module).resolve("src/main/java"));
        if (Boolean.getBoolean("api.update")) {
            Files.writeString(file, listing);
        }

        assertThat(file)
                .as("the API of %s; if the change is intended, run: %s", module, UPDATE)
                .hasContent(listing);
    }

    @ParameterizedTest
    @MethodSource("publishedModules")
    void theCompatibilityReferenceGivesTheStabilityThatTheModuleDeclares(String module) throws IOException {
        String firstLine = ApiListing.of(ROOT.resolve(module).resolve("src/main/java"))
                .lines()
                .findFirst()
                .orElseThrow();
        String stability = firstLine.substring(firstLine.lastIndexOf(' ') + 1);
        Path reference = ROOT.resolve("ledger-core/docs/reference");
        Path link = reference.relativize(ROOT.resolve(module).resolve("api.txt"));

        assertThat(Files.readString(reference.resolve("compatibility.md")))
                .contains("](" + link.toString().replace('\\', '/') + ") | " + stability + " |");
    }
}
