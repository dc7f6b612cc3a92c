package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.examples.modules.MavenModule;
import org.tallystick.examples.quickstart.BuilderExample;
import org.tallystick.examples.quickstart.Quickstart;
import org.tallystick.fixtures.Programs;

/** The code that readers copy from the documents. */
class DocumentsTest {
    private static final Path ROOT = Path.of("..");
    private static final Path DOCUMENTS = ROOT.resolve("ledger-core").resolve("docs");
    private static final List<String> DOCUMENTS_FOR_USERS = List.of(
            "../../README.md",
            "start/quickstart.md",
            "start/calls-and-events.md",
            "reference/java-client.md",
            "reference/sql-projection.md",
            "start/grow.md",
            "start/builder.md",
            "start/block-explorer.md",
            "start/attachments.md",
            "start/several-calls.md",
            "start/contracts-that-call-contracts.md",
            "start/history.md",
            "start/sql.md",
            "start/remote-client.md",
            "start/log-and-key-value-store.md",
            "start/writing-a-contract.md",
            "start/test-with-several-nodes.md",
            "start/between-ledgers.md",
            "../../examples/municipality/docs/contracts/issue-certificates.md",
            "start/polls.md",
            "extend/background-tasks.md",
            "extend/writing-an-engine.md",
            "run/accounts.md",
            "run/roles.md",
            "run/governance.md",
            "run/change-a-contract.md",
            "run/members.md",
            "run/quotas.md",
            "run/fees.md",
            "run/emergency-stop.md",
            "run/keeper.md",
            "run/create-a-network.md",
            "run/configure.md",
            "run/monitor.md",
            "run/spring.md",
            "run/backup-and-upgrade.md",
            "run/change-validators.md",
            "start/proofs.md");

    private static final Pattern CODE =
            Pattern.compile("```java\n(?!package example;)(.*?)```", Pattern.DOTALL); // HostsIT builds the others
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT|Contract))(?:#(\\w+))?`");
    private static final Pattern QUALIFIED_NAME = Pattern.compile("org\\.tallystick(\\.\\w+)+");
    private static final Pattern TEXT_FILE = Pattern.compile(".*\\.(md|properties|ya?ml|sh)");

    @TempDir
    private Path directory;

    @Test
    void allJavaCodeIsCompiledAsPartOfTheExamples() throws Exception {
        StringBuilder sources = new StringBuilder();
        for (String directory : List.of(
                "examples/src",
                "examples/municipality/contracts/src",
                "examples/municipality/certificates/src",
                "ledger-core/testkit/src/test",
                "ledger-core/server/gateway/src/test",
                "ledger-core/server/spring-boot-starter/src/test",
                "ledger-core/extensions/ballot/src/test")) {
            for (Path source : files(ROOT.resolve(directory), ".java")) {
                sources.append(withoutSpace(Files.readString(source)));
            }
        }
        int found = 0;
        for (String document : DOCUMENTS_FOR_USERS) {
            Matcher code = CODE.matcher(Files.readString(DOCUMENTS.resolve(document)));
            while (code.find()) {
                found++;
                assertThat(sources.indexOf(withoutSpace(code.group(1))))
                        .as("place in the examples of this code in %s:\n%s", document, code.group(1))
                        .isNotNegative();
            }
        }
        assertThat(found).isGreaterThan(12);
    }

    @Test
    void qualifiedNamesExistInTheSources() throws IOException {
        List<Path> files = filesOutsideBuildDirectories();
        Map<String, Path> declarations = declarationsIn(files);
        List<String> missing = new ArrayList<>();
        for (Path file : files) {
            if (TEXT_FILE.matcher(file.toString()).matches()) {
                Matcher name = QUALIFIED_NAME.matcher(Files.readString(file));
                while (name.find()) {
                    if (!isDeclared(name.group(), declarations)) {
                        missing.add(name.group() + " in " + file);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Maps each module, package and top-level type to a source file of it. */
    private static Map<String, Path> declarationsIn(List<Path> files) throws IOException {
        Map<String, Path> declarations = new HashMap<>();
        for (Path file : files) {
            String dotted = file.toString().replace(file.getFileSystem().getSeparator(), ".");
            int start = dotted.indexOf("org.tallystick.");
            if (file.endsWith("module-info.java")) {
                Pattern.compile("module ([\\w.]+) \\{")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(module -> declarations.put(module.group(1), file));
            } else if (start >= 0 && dotted.endsWith(".java")) {
                for (int dot = dotted.indexOf('.', start); dot >= 0; dot = dotted.indexOf('.', dot + 1)) {
                    declarations.put(dotted.substring(start, dot), file);
                }
            }
        }
        return declarations;
    }

    /** A member or nested type counts as declared if the source of its top-level type has that word. */
    private static boolean isDeclared(String name, Map<String, Path> declarations) throws IOException {
        Matcher member =
                Pattern.compile("([a-z0-9.]+\\.[A-Z]\\w*)\\.(?:.*\\.)?(\\w+)").matcher(name);
        if (!member.matches()) {
            return declarations.containsKey(name);
        }
        Path source = declarations.get(member.group(1));
        return source != null
                && Pattern.compile("\\b" + member.group(2) + "\\b")
                        .matcher(Files.readString(source))
                        .find();
    }

    static List<Path> filesOutsideBuildDirectories() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return Stream.of("target", ".git", "node_modules").anyMatch(folder::endsWith)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    @Test
    void theReadmeIsShortAndStartsWithTheTwoCommands() throws IOException {
        List<String> lines = Files.readAllLines(ROOT.resolve("README.md"));
        assertThat(lines).hasSizeLessThanOrEqualTo(130);
        assertThat(String.join("\n", lines.subList(0, 20)))
                .contains("sh examples/devnet.sh", "mvn -B verify")
                .contains("embeddable blockchain library", "Netty gossip", "RocksDB", "pluggable consensus", "JMH");
        assertThat(lines).as("a screenshot").anyMatch(line -> line.startsWith("!["));
    }

    @Test
    @Tag("slow")
    void theTestsThatGuardPromisesExist() throws Exception {
        List<Path> sources = new ArrayList<>();
        for (MavenModule module : MavenModule.all()) {
            // Only the sources are read: other modules may be writing to their build directories meanwhile.
            if (Files.exists(module.resolve("src"))) {
                sources.addAll(files(module.resolve("src"), ".java"));
            }
        }
        for (String document : List.of(
                "reference/threat-model.md",
                "reference/threat-catalogue.md",
                "../../examples/municipality/threats.md",
                "reference/invariants.md",
                "reference/attachments.md",
                "reference/ballots.md",
                "reference/bridge.md")) {
            Matcher named = NAMED_TEST.matcher(Files.readString(DOCUMENTS.resolve(document)));
            while (named.find()) {
                StringBuilder code = new StringBuilder();
                for (Path source : sources) {
                    if (source.endsWith(named.group(1) + ".java")) {
                        code.append(Files.readString(source));
                    }
                }
                String expected = named.group(2) == null ? named.group(1) : "void " + named.group(2);
                assertThat(code.indexOf(expected))
                        .as("%s in %s", named.group(), document)
                        .isNotNegative();
            }
        }
    }

    @Test
    @Timeout(180)
    @Tag("slow")
    void theReadmeExampleRunsAndResumesItsLedgerOnTheSecondRun() throws Exception {
        String source = readmeExample();
        Path file = Files.writeString(directory.resolve("Quickstart.java"), source);

        assertThat(run(file.toString())).contains("Entry 0: 3 lamps", "Verified: 3 lamps");
        assertThat(run(Quickstart.class.getName())).contains("Entry 1: 3 lamps", "Verified: 3 lamps");
    }

    @Test
    void theReadmeExampleHasAtMostFifteenLinesAndFourImports() throws IOException {
        List<String> lines = readmeExample().lines().toList();

        assertThat(lines).hasSizeLessThanOrEqualTo(15).allMatch(line -> line.length() <= 120);
        assertThat(lines)
                .filteredOn(line -> line.startsWith("import "))
                .hasSizeLessThanOrEqualTo(4)
                .noneMatch(line -> line.contains("*"));
    }

    @Test
    void theReadmeContractHasAtMostTenLines() throws IOException {
        assertThat(CODE.matcher(Files.readString(ROOT.resolve("README.md"))).results())
                .map(code -> code.group(1))
                .filteredOn(code -> code.contains("extends RecordContract"))
                .singleElement()
                .satisfies(contract -> assertThat(contract.lines()).hasSizeLessThanOrEqualTo(10));
    }

    @Test
    void theReadmeTableHasOnlyRowsOfThePerformancePage() throws IOException {
        List<String> published = Files.readAllLines(DOCUMENTS.resolve("reference/performance.md"));

        assertThat(Files.readAllLines(ROOT.resolve("README.md")))
                .filteredOn(line -> line.startsWith("|"))
                .hasSizeGreaterThan(2)
                .allSatisfy(row -> assertThat(published).as(row).anyMatch(line -> line.startsWith(row)));
    }

    private static String readmeExample() throws IOException {
        Matcher code = CODE.matcher(Files.readString(ROOT.resolve("README.md")));
        assertThat(code.find()).isTrue();
        return code.group(1);
    }

    @Test
    @Timeout(60)
    @Tag("slow")
    void theBuilderExampleRuns() throws Exception {
        assertThat(run(BuilderExample.class.getName())).contains("Block 2 is final");
    }

    /** Runs a class or a source file in a new JVM. */
    private String run(String program) throws IOException, InterruptedException {
        return Programs.attempt(new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx256m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                program)
                        .directory(directory.toFile()))
                .output();
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    private static String withoutSpace(String text) {
        return text.replaceAll("\\s", "");
    }
}
