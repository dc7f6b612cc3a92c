package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.modules.MavenModule;

/** Keeps the stable API to what users need, and easy to enter. {@code -Dapi.count} prints how many types there are. */
@Tag("architecture")
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // reads the sources once
class StableApiTest {
    private static final Path README = MavenModule.ROOT.resolve("README.md");
    private static final Path DOCUMENTS = MavenModule.ROOT.resolve("ledger-core/docs");
    private static final String OVERVIEW = "ledger-core/docs/site/javadoc-overview.html";
    private static final String PACKAGE_PAGE =
            "ledger-core/server/embedded/src/main/java/org/tallystick/package-info.java";
    private static final Pattern CODE = Pattern.compile("(?s)```java\n.*?```|(```.*?```)|`[^`\n]+`");
    private static final Pattern WORD = Pattern.compile("(\\w+)");
    private static final Pattern DECLARED_TYPE = Pattern.compile("\\b(?:class|interface|enum|record) (\\w+)");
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
    void everyStableTypeIsNeededByAGuideOrAnSpi() throws IOException {
        List<TypeElement> roots =
                new ArrayList<>(api.types().stream().filter(api::isSpi).toList());
        for (Path guide : guides()) {
            roots.addAll(typesNamedIn(Files.readString(guide)));
        }
        Set<TypeElement> needed = api.reachableFrom(roots);

        assertNone(
                "no guide or SPI needs these stable types; make each internal, or @Experimental if a user may want it",
                stableTypes().filter(type -> !needed.contains(type)).map(type -> "unneeded " + type));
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
    void aGuideUsesOnlyWhatItsJavaCodeNamesWithoutDeclaringIt() {
        String guide = """
                Ledger in prose, `AppendOnlyLog` in a span, and `Builder` without its outer type.
                ```
                KeyValueStore
                ```
                ```java
                record Claim(Hash id) {}
                ```
                """;

        assertThat(typesNamedIn(guide))
                .map(type -> type.getSimpleName().toString())
                .containsExactlyInAnyOrder("AppendOnlyLog", "Hash");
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

    /** The README and the guides for developers and integrators. A reference page describes everything, so it proves no need. */
    private static List<Path> guides() throws IOException {
        List<Path> guides = new ArrayList<>(List.of(README));
        for (String folder : List.of("start", "run")) {
            try (Stream<Path> files = Files.list(DOCUMENTS.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(guides::add);
            }
        }
        return guides;
    }

    /** Returns the types that a page names in Java blocks or code spans; a nested one only together with its outer types. */
    private List<TypeElement> typesNamedIn(String page) {
        StringBuilder code = new StringBuilder();
        CODE.matcher(page)
                .results()
                .filter(match -> match.group(1) == null)
                .forEach(match -> code.append(match.group()));
        Set<String> names = new HashSet<>(matches(WORD, code.toString()));
        matches(DECLARED_TYPE, code.toString()).forEach(names::remove);
        return api.types().stream().filter(type -> isNamed(type, names)).toList();
    }

    private static boolean isNamed(Element element, Set<String> names) {
        return !(element instanceof TypeElement)
                || (names.contains(element.getSimpleName().toString())
                        && isNamed(element.getEnclosingElement(), names));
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
