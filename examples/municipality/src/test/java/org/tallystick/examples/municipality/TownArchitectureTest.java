package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.ContractRefs;
import org.tallystick.examples.municipality.app.TownApplication;

@Tag("architecture")
class TownArchitectureTest {
    private static final Path SOURCES = Path.of("src/main/java/org/tallystick/examples/municipality");
    private static final Path TOWN_PAGES = Path.of("src/main/resources/org/tallystick/examples/municipality/pages");
    private static final Path KIT_PAGES = Path.of("application/src/main/resources/org/tallystick/application/pages");

    /** Matches the first string that is a name, in a call that rejects an operation. */
    private static final Pattern REJECTION =
            Pattern.compile("\\b(?:require|refusal)\\([^;]*?\"([A-Z][a-z]\\w+)\"\\s*[,)]");

    /** Matches the name of an internal package that is not the town's own. */
    private static final Pattern LIBRARY_INTERNALS =
            Pattern.compile("org\\.tallystick\\.(?!application\\.|officefiles\\.)(?:[a-z]\\w*\\.)*internal\\b");

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    private static List<Path> sourcesOfTheService() throws IOException {
        return files(SOURCES, ".java");
    }

    @Test
    void theServiceDoesNotDependOnDemoCode() throws IOException {
        assertThat(sourcesOfTheService())
                .isNotEmpty()
                .allSatisfy(source -> assertThat(source)
                        .content(StandardCharsets.UTF_8)
                        .doesNotContain("municipality.demo", "node.cluster", "DemoIdentityProvider"));
    }

    /** The compiler checks this only for a module with a descriptor. */
    @Test
    void noModuleUsesAnInternalPackageOfTheLibrary() throws IOException {
        assertThat(usersOfLibraryInternals("src/main/java")).isEmpty();
    }

    /** These forge ballots or wire messages, or act as trustees without a node. */
    @Test
    void onlyWhiteBoxTestsUseAnInternalPackageOfTheLibrary() throws IOException {
        assertThat(usersOfLibraryInternals("src/test/java"))
                .containsExactlyInAnyOrder("AccessSurvey.java", "FalseBallotTest.java", "HarnessPolls.java");
    }

    private static List<String> usersOfLibraryInternals(String sourceRoot) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path module : modules()) {
            for (Path source : files(module.resolve(sourceRoot), ".java")) {
                if (LIBRARY_INTERNALS.matcher(Files.readString(source)).find()) {
                    names.add(source.getFileName().toString());
                }
            }
        }
        return names;
    }

    private static List<Path> modules() throws IOException {
        try (Stream<Path> folders = Files.walk(Path.of("."), 1)) {
            return folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .toList();
        }
    }

    /** A further exception would let staff read the population register without a case and without a record. */
    @Test
    void onlySecrecyChecksAndRelativesBypassTheRecordOfLookups() throws IOException {
        assertThat(sourcesWith("RegisterQueries.unobserved("))
                .containsExactlyInAnyOrder("AuthorityCheck.java", "PopulationRegister.java", "SecretAddresses.java");
        assertThat(sourcesWith("RegisterQueries.observe(")).containsExactly("LookupsPart.java");
    }

    private static List<String> sourcesWith(String text) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path source : sourcesOfTheService()) {
            if (Files.readString(source).contains(text)) {
                names.add(source.getFileName().toString());
            }
        }
        return names;
    }

    @Test
    void theServiceNeedsNoCheckerOfInvoices() throws IOException {
        assertThat(sourcesOfTheService())
                .allSatisfy(source -> assertThat(source)
                        .content(StandardCharsets.UTF_8)
                        .doesNotContain("net.sf.saxon", "com.helger", "external/schema", "TransformerFactory"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en.js", "nl.js"})
    void everyRejectionHasWordsOnThePages(String language) throws IOException {
        StringBuilder texts = new StringBuilder();
        for (Path pages : List.of(TOWN_PAGES, KIT_PAGES)) {
            for (Path file : files(pages, language)) {
                texts.append(Files.readString(file));
            }
        }
        Set<String> reasons = new TreeSet<>();
        for (Path source : sourcesOfTheService()) {
            REJECTION.matcher(Files.readString(source)).results().forEach(found -> reasons.add(found.group(1)));
        }
        assertThat(reasons).contains("BadPeriod");
        assertThat(reasons)
                .filteredOn(reason -> texts.indexOf("reason." + reason + "'") < 0)
                .isEmpty();
    }

    @Test
    void theContractsCanBePackaged() {
        new TownApplication()
                .contracts()
                .forEach(
                        contract -> assertThat(ContractRefs.of(contract).code()).isPresent());
    }

    /** The libraries have a rule for this. These modules run in a host's class loader too, which that timer's thread would keep. */
    @Test
    void nothingThatAHostDeploysUsesTheSharedTimerOfTheJdk() throws IOException {
        List<Path> sources = new ArrayList<>(sourcesOfTheService());
        for (String module : List.of("node", "cli", "spring-boot-starter")) {
            sources.addAll(files(Path.of("../../ledger-core/server", module, "src/main/java"), ".java"));
        }
        assertThat(sources)
                .allSatisfy(source -> assertThat(source)
                        .content(StandardCharsets.UTF_8)
                        .doesNotContain(".orTimeout(", ".completeOnTimeout(", "delayedExecutor("));
    }
}
