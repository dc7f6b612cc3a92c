package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.BuildInfo;
import org.tallystick.examples.modules.MavenModule;
import org.tallystick.support.AtomicFiles;

/**
 * The API keeps every stable declaration of a release, except the {@link ListedBreaks}. Each file in {@code src/test/resources/api} has the listings of one release;
 * {@code -Dbaseline.record} writes that of the current version. {@link PublicApiTest} compares the listings with the sources.
 */
@Tag("architecture")
class ReleasedApiTest {
    private static final Path RELEASES = Path.of("src/test/resources/api");
    private static final Pattern OPEN_TYPE =
            Pattern.compile("(?<scope>[^:]*): (static )?(?<kind>interface|abstract class) (?<name>\\w+).*");
    private static final String LISTING = """
            module m: stable

            package p

            sealed interface A extends B permits C
              void run(int count, String name)
              @Experimental void trial()
              @Experimental record D()
                int size()
            """;

    @BeforeAll
    static void recordIfRequested() throws IOException {
        if (Boolean.getBoolean("baseline.record")) {
            Files.writeString(
                    Files.createDirectories(RELEASES)
                            .resolve(BuildInfo.current().version() + ".txt"),
                    currentListings());
        }
    }

    private static List<Path> releases() throws IOException {
        return Files.isDirectory(RELEASES)
                ? AtomicFiles.namesIn(RELEASES).stream().map(RELEASES::resolve).toList()
                : List.of();
    }

    private static ListedBreaks breaksSince(Path release) throws IOException {
        String version = release.getFileName().toString().replace(".txt", "");
        return ListedBreaks.since(version, Files.readString(MavenModule.ROOT.resolve("CHANGELOG.md")));
    }

    @Test
    void noStableDeclarationIsRemovedOrChangedUnlessTheChangelogListsIt() throws IOException {
        for (Path release : releases()) {
            assertThat(breaksSince(release).unlisted(lostDeclarations(Files.readString(release), currentListings())))
                    .as(
                            "lost since %s; restore it, or name it under \"%s\" in the changelog",
                            release, ListedBreaks.HEADING)
                    .isEmpty();
        }
    }

    @Test
    void existingImplementationsStillCompileUnlessTheChangelogListsTheMethod() throws IOException {
        for (Path release : releases()) {
            assertThat(breaksSince(release).unlisted(newObligations(Files.readString(release), currentListings())))
                    .as(
                            "added since %s to a type that users implement; give it a default, or name it under \"%s\" in the changelog",
                            release, ListedBreaks.HEADING)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "int count, long count, Breaking changes, `A.run`, ''",
        "int count, long count, Breaking changes, `A.run(int)`, ''",
        "int count, long count, Breaking changes, `A.runAll`, A.run",
        "int count, long count, Breaking changes, `A`, A.run",
        "int count, long count, Added, `A.run`, A.run",
        "interface A, interface E, Breaking changes, `A`, ''",
        "interface A, interface E, Breaking changes, `A.run`, A"
    })
    void aBreakIsAcceptedOnlyByItsName(String before, String after, String section, String entry, String unlisted) {
        String changelog = "## [Unreleased]\n\n### " + section + "\n\n- " + entry + "\n\n## [1.0.0] - 2027-01-05\n";
        List<String> lost = lostDeclarations(LISTING, LISTING.replace(before, after));

        assertThat(String.join(
                        " ",
                        ListedBreaks.since("1.0.0", changelog).unlisted(lost).keySet()))
                .isEqualTo(unlisted);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m p: package q | q",
                "m p A: record B<T>(int size) | A.B",
                "m p A B: static <T> List<T> of(T) | A.B.of",
                "m p A: A(int) | A.A",
                "m p A: static final int MAX = 5 | A.MAX"
            })
    void aDeclarationIsNamedAsInJava(String declaration, String name) {
        assertThat(ListedBreaks.since("1.0.0", "").unlisted(List.of(declaration)))
                .containsOnlyKeys(name);
    }

    @Test
    void aBreakThatTheReleaseItselfListedExcusesNothing() {
        String changelog = "## [1.1.0]\n\n## [1.0.0]\n\n### Breaking changes\n\n- `A.run`\n";

        assertThat(ListedBreaks.since("1.0.0", changelog).unlisted(List.of("m p A: void run()")))
                .containsOnlyKeys("A.run");
    }

    @ParameterizedTest
    @CsvSource({
        "interface A, void stop(), 1",
        "interface A, @Experimental void stop(), 1",
        "interface A, default void stop(), 0",
        "interface A, static A create(), 0",
        "interface A, record B(int size), 0",
        "sealed interface A, void stop(), 0",
        "@Experimental interface A, void stop(), 0",
        "abstract class A, protected abstract void stop(), 1",
        "abstract class A, void stop(), 0"
    })
    void aNewAbstractMethodIsAnObligation(String type, String member, int obligations) {
        String released = "module m: stable\npackage p\n" + type + "\n";

        assertThat(newObligations(released, released + "  " + member)).hasSize(obligations);
    }

    @Test
    void aNewSuperinterfaceIsAnObligation() {
        String released = "module m: stable\npackage p\ninterface A extends B";

        assertThat(newObligations(released, released + ", Runnable")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "int count, int limit, 0",
        "void run, @Deprecated void run, 0",
        "permits C, 'permits C, E', 0",
        "extends B, 'extends B, E', 0",
        "void trial, int trial, 0",
        "int size, long size, 0",
        "int count, long count, 1",
        "void run, @Experimental void run, 1",
        "extends B, extends Bb, 1",
        "interface A, interface E, 2",
        "package p, package q, 3",
        "stable, experimental, 4"
    })
    void onlyAnIncompatibleChangeCounts(String before, String after, int lost) {
        assertThat(lostDeclarations(LISTING, LISTING.replace(before, after))).hasSize(lost);
    }

    @Test
    void theListingsHaveTheEntryPoint() throws IOException {
        assertThat(stableDeclarations(currentListings()))
                .anyMatch(line -> line.endsWith("Tallystick: static Tallystick open(Path, Contract<?>...)"));
    }

    private static String currentListings() throws IOException {
        List<String> listings = new ArrayList<>();
        for (String module : new TreeSet<>(PublicApiTest.publishedModules())) {
            listings.add(Files.readString(MavenModule.ROOT.resolve(module).resolve("api.txt")));
        }
        return String.join("\n", listings);
    }

    private static List<String> lostDeclarations(String released, String current) {
        NavigableSet<String> present = stableDeclarations(current);
        return stableDeclarations(released).stream()
                .filter(declaration -> !isKept(declaration, present))
                .toList();
    }

    /** Returns the new abstract methods and supertypes of released types that users can implement. */
    private static List<String> newObligations(String released, String current) {
        NavigableSet<String> before = stableDeclarations(released);
        Map<String, String> openTypes = new HashMap<>();
        for (String declaration : before) {
            Matcher type = OPEN_TYPE.matcher(declaration);
            if (type.matches()) {
                openTypes.put(type.group("scope") + " " + type.group("name"), type.group("kind"));
            }
        }
        // An implementer has to write a new abstract method even if it is experimental.
        NavigableSet<String> known = stableDeclarations(released.replace("@Experimental ", ""));
        return stableDeclarations(current.replace("@Experimental ", "")).stream()
                .filter(declaration -> !known.contains(declaration) && isObligation(declaration, openTypes))
                .toList();
    }

    private static boolean isObligation(String declaration, Map<String, String> openTypes) {
        Matcher type = OPEN_TYPE.matcher(declaration);
        if (type.matches()) {
            return openTypes.containsKey(type.group("scope") + " " + type.group("name"));
        }
        String[] scopeAndMember = declaration.split(": ", 2);
        String member = scopeAndMember[1];
        return switch (openTypes.getOrDefault(scopeAndMember[0], "")) {
            case "interface" -> member.contains("(") && !member.matches("(default|static|record) .*");
            case "abstract class" -> member.matches("(protected )?abstract .*\\(.*");
            default -> false;
        };
    }

    /** A type may gain supertypes at the end of its declaration. */
    private static boolean isKept(String declaration, NavigableSet<String> present) {
        return present.subSet(declaration, declaration + Character.MAX_VALUE).stream()
                .anyMatch(
                        found -> found.substring(declaration.length()).matches("|( extends| implements)[^:]*|, [^:]*"));
    }

    /** Returns each declaration after the names of those that enclose it, without what may change. */
    private static NavigableSet<String> stableDeclarations(String listings) {
        NavigableSet<String> declarations = new TreeSet<>();
        List<String> enclosing = new ArrayList<>();
        for (String line : listings.lines().filter(text -> !text.isEmpty()).toList()) {
            int depth = line.startsWith("module ")
                    ? 0
                    : line.startsWith("package ") || line.matches("@\\w+ package .*")
                            ? 1
                            : 2 + line.indexOf(line.strip()) / 2;
            enclosing.subList(depth, enclosing.size()).clear();
            String declaration = line.strip().replace("@Deprecated ", "").replaceFirst(" permits .*", "");
            boolean isExperimental = declaration.contains("@Experimental ") || declaration.endsWith(": experimental");
            if (!isExperimental && !enclosing.contains("")) {
                declarations.add(String.join(" ", enclosing) + ": " + withoutParameterNames(declaration));
            }
            enclosing.add(
                    isExperimental
                            ? ""
                            : declaration.replaceFirst(
                                    ".*?\\b(module|package|class|interface|enum|record) ([\\w.]+).*", "$2"));
        }
        return declarations;
    }

    /** The names of a record's components are those of its accessors, and so are part of the API. */
    private static String withoutParameterNames(String declaration) {
        return declaration.matches("(.* )?record \\w+[<(].*")
                ? declaration
                : declaration.replaceAll(" [a-z]\\w*(?=[,)])", "");
    }
}
