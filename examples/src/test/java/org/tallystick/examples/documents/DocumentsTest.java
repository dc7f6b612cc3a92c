package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.examples.quickstart.BuilderExample;
import org.tallystick.examples.quickstart.Quickstart;
import org.tallystick.fixtures.Programs;

/** The code that readers copy from the documents. */
class DocumentsTest {
    private static final Path ROOT = Path.of("..");
    private static final Path DOCUMENTS = ROOT.resolve("ledger-core").resolve("docs");

    private static final Pattern CODE = Pattern.compile(
            "```java\n(?!package example;)(.*?)```", Pattern.DOTALL); // acceptance tests build the others
    private static final Pattern TEST_NAME = Pattern.compile("\\w+(Test|IT)\\b");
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
        for (Path document : LinksTest.documents()) {
            Matcher code = CODE.matcher(Files.readString(document));
            while (code.find()) {
                found++;
                assertThat(sources.indexOf(withoutSpace(code.group(1))))
                        .as("place in the examples of this code in %s:\n%s", document, code.group(1))
                        .isNotNegative();
            }
        }
        assertThat(found).isGreaterThan(12);
    }

    /** Otherwise renaming a test would mean editing the manual. */
    @Test
    void onlyTheContributorsGuideNamesTestsOfTheProject() throws IOException {
        StringBuilder manual = new StringBuilder();
        Set<String> tests = new HashSet<>();
        for (Path file : filesOutsideBuildDirectories()) {
            String name = file.getFileName().toString();
            if (name.endsWith(".md") && !name.equals("CONTRIBUTING.md")) {
                manual.append(Files.readString(file));
            } else if (file.toString().replace('\\', '/').contains("/src/test/")) {
                tests.add(name.replace(".java", ""));
            }
        }

        assertThat(TEST_NAME.matcher(manual).results().map(MatchResult::group).filter(tests::contains))
                .as("tests that the reader does not write")
                .allMatch(name -> manual.indexOf("class " + name) >= 0);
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
    @Timeout(300)
    @Tag("slow")
    void theReadmeProgramsRunAsShownInOneDirectoryAndResumeTheirLedgers() throws Exception {
        List<String> javac = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        for (MatchResult sample : CODE.matcher(Files.readString(ROOT.resolve("README.md")))
                .results()
                .toList()) {
            String type = sample.group(1).replaceFirst("(?s).*?\\bclass (\\w+).*", "$1");
            javac.add(Files.writeString(directory.resolve(type + ".java"), sample.group(1))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new)))
                .isZero();

        assertThat(run("Quickstart.java")).contains("Entry 0: 3 lamps", "Verified: 3 lamps");
        assertThat(run("CountLamps")).contains("1 counted so far");
        assertThat(run(Quickstart.class.getName())).contains("Entry 1: 3 lamps", "Verified: 3 lamps");
        assertThat(run("CountLamps")).contains("2 counted so far");
    }

    @Test
    void theReadmeHasOnlyFiguresOfThePerformancePage() throws IOException {
        List<String> published = Files.readAllLines(DOCUMENTS.resolve("reference/performance.md"));

        assertThat(Files.readAllLines(ROOT.resolve("README.md")))
                .filteredOn(line -> line.matches("\\|.*\\d \\|"))
                .hasSizeGreaterThan(2)
                .allSatisfy(row -> assertThat(published).as(row).anyMatch(line -> line.startsWith(row)));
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
                                System.getProperty("java.class.path") + File.pathSeparator + directory,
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
