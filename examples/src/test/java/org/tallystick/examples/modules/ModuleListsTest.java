package org.tallystick.examples.modules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the lists of modules that Maven cannot derive with the root {@code pom.xml}. */
@Tag("architecture")
class ModuleListsTest {
    private static final String DEPENDENCY = "<dependency>\\s*<groupId>org.tallystick</groupId>\\s*<artifactId>(.*)<";
    private static final Set<String> IGNORED_FOLDERS = Set.of("src", "target", "node_modules", ".git");

    private final List<MavenModule> modules = MavenModule.all();
    private final MavenModule bom = MavenModule.at("ledger-core/bom");
    private final MavenModule bundle = MavenModule.at("ledger-core/bundle");
    private final List<MavenModule> libraries = modules.stream()
            .filter(module -> module.isPublished() && !module.equals(bom))
            .toList();

    ModuleListsTest() throws IOException {}

    @Test
    void theRootPomListsEveryModule() throws IOException {
        assertThat(modules)
                .extracting(module -> module.resolve("pom.xml"))
                .containsExactlyInAnyOrderElementsOf(pomsBelow(MavenModule.ROOT));
    }

    @Test
    void theBomListsExactlyThePublishedLibraries() {
        assertThat(bom.find(DEPENDENCY)).containsExactlyInAnyOrderElementsOf(artifactIds(libraries));
    }

    @Test
    void theBundleCollectsExactlyThePublishedModules() throws IOException {
        List<String> expected = Stream.concat(Stream.of(MavenModule.at("."), bom), libraries.stream())
                .map(module -> "from=\"%s\" as=\"%s\""
                                .formatted(module.path(), module.artifactId().replace("tallystick-", ""))
                        + (module.artifactId().equals("tallystick") ? " artifact=\"tallystick\"" : ""))
                .toList();

        assertThat(bundle.find("<collect (.*) />")).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void theBundleRemovesExactlyTheUnpublishedModulesFromTheParentPom() throws IOException {
        String removed = bundle.find("name=\"unpublished\"\\s+value=\"(.*)\"").get(0) + ".*";
        List<String> published = artifactIds(libraries);

        assertThat(MavenModule.at(".").find(DEPENDENCY))
                .isNotEmpty()
                .allMatch(artifactId -> artifactId.matches(removed) != published.contains(artifactId));
    }

    /** Modules build in parallel, so only a dependency makes the bundle wait for a jar. */
    @Test
    void theBundleIsBuiltAfterEveryPublishedLibrary() {
        Set<String> builtBefore = new HashSet<>();
        addDependencies(bundle, builtBefore);

        assertThat(builtBefore).containsAll(artifactIds(libraries));
    }

    @Test
    void noPublishedModuleDependsOnAnExample() {
        List<MavenModule> examples = modules.stream()
                .filter(module -> module.path().startsWith("examples"))
                .toList();
        Set<String> dependencies = new HashSet<>();
        libraries.forEach(library -> addDependencies(library, dependencies));

        assertThat(examples).noneMatch(MavenModule::isPublished);
        assertThat(dependencies).doesNotContainAnyElementsOf(artifactIds(examples));
    }

    /** The launch scripts build without tests, and do not notice a change to one. */
    @Test
    void onlyTestsDependOnATestJar() {
        assertThat(modules)
                .allSatisfy(module -> assertThat(module.pom())
                        .as(module.path())
                        .doesNotContainPattern("<type>test-jar</type>(?!\\s*<scope>test</scope>)"));
    }

    private void addDependencies(MavenModule module, Set<String> found) {
        List<String> direct = module.find(DEPENDENCY);
        for (MavenModule other : modules) {
            if (direct.contains(other.artifactId()) && found.add(other.artifactId())) {
                addDependencies(other, found);
            }
        }
    }

    private static List<String> artifactIds(List<MavenModule> modules) {
        return modules.stream().map(MavenModule::artifactId).toList();
    }

    /** Does not enter build directories, which other modules may be changing. */
    private static List<Path> pomsBelow(Path folder) throws IOException {
        List<Path> poms = new ArrayList<>();
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.filter(Files::isDirectory).toList()) {
                if (!IGNORED_FOLDERS.contains(child.getFileName().toString())) {
                    Stream.of(child.resolve("pom.xml")).filter(Files::exists).forEach(poms::add);
                    poms.addAll(pomsBelow(child));
                }
            }
        }
        return poms;
    }
}
