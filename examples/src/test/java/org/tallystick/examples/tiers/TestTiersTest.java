package org.tallystick.examples.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.fixtures.Programs;

/** Every test must be run by one of the tiers in {@code CONTRIBUTING.md}. */
@Tag("architecture")
class TestTiersTest {
    private static final Path ROOT = Path.of("..");

    @TempDir
    private Path checkout;

    @Test
    void everyTestBelongsToATier() throws IOException {
        assertThat(TierChecker.check(ROOT)).as("tests that no tier runs").isEmpty();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
    void everyAcceptanceClassIsInExactlyOneShard() throws Exception {
        List<String> sharded = new ArrayList<>();
        for (String shard : List.of("1/3", "2/3", "3/3")) {
            sharded.addAll(acceptanceClasses("--shard", shard));
        }

        assertThat(sharded)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(acceptanceClasses())
                .containsAll(acceptanceClasses("--smoke"));
    }

    /** {@code .ci/javascript} runs all other JavaScript tests. */
    @Test
    void everyAcceptanceScriptIsStartedByAJavaTest() throws IOException {
        StringBuilder javaSources = new StringBuilder();
        List<String> scripts = new ArrayList<>();
        try (var files = Files.walk(ROOT.resolve("examples/acceptance/src/test"))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith("IT.java")) {
                    javaSources.append(Files.readString(file));
                } else if (name.endsWith(".test.mjs")) {
                    scripts.add(name);
                }
            }
        }

        assertThat(scripts).isNotEmpty().allMatch(name -> javaSources.indexOf("\"node\", \"" + name) >= 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            core/src/test  | ACheck | class ACheck { @Test void a() {} }                  | name the class
            core/src/test  | ACheck | class ACheck extends BaseTest {}                    | name the class
            core/src/test  | ATest  | class BIT { @Test void a() {} }                     | its own file
            core/src/main  | ATest  | class ATest { @Test void a() {} }                   | src/test/java
            other/src/test | AIT    | class AIT { @Test void a() {} }                     | does not build
            extra/src/test | ATest  | class ATest { @Test void a() {} }                   | does not build
            core/src/test  | ATest  | abstract class ATest { @Test void a() {} }          | no class inherits
            core/src/test  | ATest  | class ATest { @Test private void a() {} }           | JUnit ignores
            core/src/test  | ATest  | class ATest { @Test int a() { return 0; } }         | JUnit ignores
            core/src/test  | ATest  | class ATest { class B { @Test void a() {} } }       | @Nested
            core/src/test  | ATest  | class ATest { @Disabled @Test void a() {} }         | fix or delete
            core/src/test  | ATest  | @Tag("slwo") class ATest { @Test void a() {} }      | selects no tier
            core/src/test  | AIT    | class AIT { @Tag("smoke") @Test void a() {} }       | selects no tier
            core/src/test  | AIT    | class AIT { @Tag("on-demand") @Test void a() {} }   | CONTRIBUTING.md
            core/src/test  | ATest  | @EnabledIfSystemProperty(named = "tallystick.a") class ATest extends BaseTest {} | CONTRIBUTING.md
            """)
    void reportsATestThatNoTierRuns(String sources, String name, String code, String remedy) throws IOException {
        write("pom.xml", "<modules><module>core</module></modules><profile><module>extra</module></profile>");
        write("CONTRIBUTING.md", "");
        write("core/src/test/java/BaseTest.java", "class BaseTest { @Test @Tag(\"slow\") void a() {} }");
        write(sources + "/java/" + name + ".java", code);

        assertThat(TierChecker.check(checkout)).singleElement().asString().contains(name + ".java", remedy);
    }

    private void write(String path, String content) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private static List<String> acceptanceClasses(String... selection) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("sh", ROOT.resolve(".ci/acceptance").toString(), "--list"));
        command.addAll(List.of(selection));
        String output = Programs.run(new ProcessBuilder(command));
        assertThat(output).isNotBlank();
        return output.lines().toList();
    }
}
