package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.modules.MavenModule;

/** Keeps the stable API self-contained, and easy to enter. {@code -Dapi.count} prints how many types there are. */
@Tag("architecture")
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // reads the sources once
class StableApiTest {
    private static final Path README = MavenModule.ROOT.resolve("README.md");
    private static final String OVERVIEW = "ledger-core/docs/site/javadoc-overview.html";
    private static final String PACKAGE_PAGE =
            "ledger-core/server/embedded/src/main/java/org/tallystick/package-info.java";
    private static final Pattern LISTED_TYPE = Pattern.compile("<li>\\{@(?:link|code) ([\\w.]+)} \\w");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\n(.*?)}</pre>");

    private final List<Path> sourceDirectories = new ArrayList<>();
    private ApiGraph api;

    @BeforeAll
    void readThePublishedModules() throws IOException {
        for (String module : PublicApiTest.publishedModules()) {
            sourceDirectories.add(MavenModule.ROOT.resolve(module).resolve("src/main/java"));
        }
        api = new ApiGraph(sourceDirectories);
        if (Boolean.getBoolean("api.count")) {
            printCounts("all published modules", api.types());
            printCounts("tallystick with its dependencies", api.typesWithDependencies("org.tallystick"));
        }
    }

    private void printCounts(String scope, Collection<TypeElement> types) {
        long stable = types.stream().filter(api::isStable).count();
        System.out.println(scope + ": " + types.size() + " public types, " + stable + " stable");
    }

    @Test
    void noStableDeclarationExposesAnExperimentalOrInternalType() {
        assertNone(
                "these stable declarations would change with a type that is not; hide each, or mark it @Experimental",
                stableTypes()
                        .flatMap(ApiGraph::stableDeclarations)
                        .flatMap(declaration -> ApiGraph.mentionedBy(declaration)
                                .filter(type -> type.toString().startsWith("org.tallystick.") && !api.isStable(type))
                                .map(type -> declaration.getEnclosingElement() + "#" + declaration.getSimpleName()
                                        + " exposes " + type)));
    }

    @Test
    void everyExportedPackageIsNullMarked() throws IOException {
        for (Path sources : sourceDirectories) {
            for (String name : ApiListing.exportedPackages(ApiListing.descriptor(sources))) {
                assertThat(sources.resolve(name.replace('.', '/')).resolve("package-info.java"))
                        .content()
                        .contains("\n@NullMarked\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OVERVIEW, PACKAGE_PAGE})
    void theJavadocStartsWithTheReadmeExampleAndADozenStableTypes(String file) throws IOException {
        String page = Files.readString(MavenModule.ROOT.resolve(file)).replaceAll("(?m)^ \\* ?", "");
        List<String> listed = matches(LISTED_TYPE, page);

        assertThat(listed)
                .hasSize(12)
                .doesNotHaveDuplicates()
                .isSubsetOf(stableTypes().map(TypeElement::toString).toList())
                .isEqualTo(matches(LISTED_TYPE, Files.readString(MavenModule.ROOT.resolve(OVERVIEW))));
        assertThat(Files.readString(README))
                .as("the README, whose example is compiled and run")
                .containsSubsequence(matches(EXAMPLE, page)
                        .get(0)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList());
    }

    private Stream<TypeElement> stableTypes() {
        return api.types().stream().filter(api::isStable);
    }

    private static void assertNone(String problem, Stream<String> findings) {
        List<String> lines = findings.distinct().sorted().toList();
        assertThat(lines)
                .withFailMessage(() -> problem + ":\n" + String.join("\n", lines))
                .isEmpty();
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
